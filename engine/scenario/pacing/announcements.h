#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// An announcement is a sentence about a role change at the start of a text, in a scenario that a
/// search has found. The scenario stores only the text, so this file both writes and parses
/// announcements.
namespace lightcone::scenario::pacing {

/// Returns a sentence such as "p1 is prepared now. ".
std::string roleAnnouncement(std::string_view node, std::string_view role);

/// Returns sentences such as "n3 is elected. It leads in term 2. ". An epoch of 0 is omitted.
std::string leaderAnnouncement(std::string_view node, bool isElected, std::string_view epochName,
                               std::uint64_t epoch);

/// Splits a text into its announcements, followed by the rest. Each part is translated separately.
std::vector<std::string_view> splitAnnouncements(std::string_view text);

} // namespace lightcone::scenario::pacing
