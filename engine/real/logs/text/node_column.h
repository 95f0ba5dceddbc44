#pragma once

#include "engine/real/logs/input/input.h"

#include <span>
#include <string>

namespace lightcone::real::logs {

/// The pattern of a column that has only a small number. It may be a node, a process or a thread.
constexpr const char* bareNumberColumn = R"(\d{1,3})";

/// Returns true if the inputs show that the group `node` of a guessed line format names no node.
/// For example, each container has a process 1, so "[1]" in the lines of two containers is no node.
bool isFalseNodeColumn(const std::string& form, std::span<const InputFile>);

} // namespace lightcone::real::logs
