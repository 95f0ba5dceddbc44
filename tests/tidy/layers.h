#pragma once

#include <string>
#include <string_view>

namespace lightcone::tidy {

/// Returns the module of a file: the folder that has a layer and a namespace. For example,
/// engine/analysis/checkers/raft/raft_rule_checker.h is in engine/analysis/checkers. Each protocol
/// is a module.
std::string moduleOf(std::string_view path);

} // namespace lightcone::tidy
