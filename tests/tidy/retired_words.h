#pragma once

#include "tests/tidy/rules.h"
#include "tests/tidy/source.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace lightcone::tidy {

/// The identifiers with a retired word that cannot be renamed, each with the folders that declare
/// it.
using StableNames = std::map<std::string, std::set<std::string>, std::less<>>;

/// Adds the identifiers that users depend on: all those of an installed header, and those in a
/// BOOST_DESCRIBE list, which are reflected into parameters, queries and files.
void addStableNames(const Source& source, StableNames& stable);

/// Rejects identifiers that contain a retired word, such as `mostBytes` for `maxBytes`. The names
/// of tests are sentences, and are not checked.
std::vector<Finding> checkRetiredWords(const Source& source, const StableNames& stable);

} // namespace lightcone::tidy
