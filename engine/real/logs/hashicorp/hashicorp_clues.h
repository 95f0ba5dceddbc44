#pragma once

#include "engine/real/logs/run/clue.h"

#include <string_view>

namespace lightcone::real::logs {

/// The value of ` name=`, which may stand in quotes.
std::string_view hashicorpField(std::string_view text, std::string_view name);

/// What a line of the library or of its program says of an election.
struct HashicorpClue
{
    ElectionClue clue = ElectionClue::None;
    std::string_view peer{}; ///< an id or an address
};

/// lower: the text in lower case. The sentences have kept their words through the versions, but
/// not their case.
HashicorpClue readHashicorpClue(std::string_view text, std::string_view lower);

} // namespace lightcone::real::logs
