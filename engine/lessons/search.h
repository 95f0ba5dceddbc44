#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::lessons {

/// What a search reads of a lesson.
struct SearchableLesson
{
    std::vector<std::string> topics{};
    std::vector<std::string> titles{};
    std::string path{}; ///< its title
    std::string summary{};
    std::string narration{};
    bool core = false;
};

/// The texts of a lesson's file in English and in that language; empty if it cannot be read.
std::string narrationIn(const std::filesystem::path& file, std::string_view language);

/// A text without case, hyphens, plurals and words such as "and".
struct SearchTerm
{
    std::string text;
    int exactMatchRank = 0; ///< the rank if exactly this is typed
    int partialMatchRank = 0; ///< the rank if it contains what is typed
};

/// A site carries these terms, and resources/web/site.js looks them up as rankOf() does.
std::vector<SearchTerm> termsOf(const SearchableLesson&);

/// From this rank on, the typed words are exactly a lesson's topic or title, or its path's title.
constexpr int exactRank = 80;
/// Below this rank, a lesson only mentions them.
constexpr int relevantRank = 20;

/// How well a lesson answers what is typed; zero unless it has at least half of the words. Of equal
/// ranks, the earlier lesson should be shown first.
int rankOf(std::string_view typed, const std::vector<SearchTerm>&);

} // namespace lightcone::lessons
