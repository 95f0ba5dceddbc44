#pragma once

#include "engine/session/session.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace lightcone::run {

/// What is known of a rule, from the best to the worst.
enum class Standing : std::uint8_t { NotJudged, Holds, Suspect, Broken };

/// Begins the reason of a rule that the evidence contradicts, but not beyond doubt.
constexpr std::string_view suspectMark = "suspect: ";

inline Standing standingOf(const session::Check& check)
{
    return check.brokenAt                          ? Standing::Broken
        : check.notJudged.starts_with(suspectMark) ? Standing::Suspect
        : check.notJudgedFrom                      ? Standing::NotJudged
                                                   : Standing::Holds;
}

/// Why the rule does not simply hold; empty if it does.
inline std::string reasonOf(const session::Check& check)
{
    return check.brokenAt                        ? check.how
        : standingOf(check) == Standing::Suspect ? check.notJudged.substr(suspectMark.size())
                                                 : check.notJudged;
}

} // namespace lightcone::run
