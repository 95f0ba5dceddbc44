#pragma once

#include "engine/real/logs/run/clue.h"

#include <string_view>

namespace lightcone::real::logs {

/// Returns the value of the field ` name=` in the text. The value may be quoted.
std::string_view hashicorpField(std::string_view text, std::string_view name);

/// What a line of hashicorp/raft, or of the program that embeds it, reveals about an election.
struct HashicorpClue
{
    ElectionClue clue = ElectionClue::None;
    std::string_view peer{}; ///< an id or an address
};

/// Finds an election clue in a log message. `lower` is `text` in lower case: the library's versions
/// use the same wording, but differ in case.
HashicorpClue readHashicorpClue(std::string_view text, std::string_view lower);

} // namespace lightcone::real::logs
