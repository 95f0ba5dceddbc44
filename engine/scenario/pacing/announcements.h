#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// The sentences about roles with which a text of a found run begins. Its scenario stores only the
/// text, so they are written and read here.
namespace lightcone::scenario::pacing {

/// "p1 is prepared now. "
std::string roleAnnouncement(std::string_view node, std::string_view role);

/// "n3 is elected. It leads in term 2. ". An epoch of 0 is not told.
std::string leaderAnnouncement(std::string_view node, bool isElected, std::string_view epochName,
                               std::uint64_t epoch);

/// Each sentence of news, and then the rest of the text. They are translated one by one.
std::vector<std::string_view> splitAnnouncements(std::string_view text);

} // namespace lightcone::scenario::pacing
