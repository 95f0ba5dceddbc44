#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::lessons {

/// The texts of a lesson that a search looks at.
struct SearchableLesson
{
    std::vector<std::string> topics{};
    std::vector<std::string> titles{};
    std::string path{}; ///< the title of the lesson's learning path
    std::string summary{};
    std::string narration{};
    bool core = false;
};

/// Returns the texts of a lesson's file in English and in that language; empty if the file cannot
/// be read.
std::string narrationIn(const std::filesystem::path& file, std::string_view language);

/// A normalised text: without case, hyphens, plurals and stop words such as "and".
struct SearchTerm
{
    std::string text;
    int exactMatchRank = 0; ///< the rank if the query equals the text
    int partialMatchRank = 0; ///< the rank if the text contains the query
};

/// Returns a lesson's search terms. An exported site contains these terms, and
/// resources/web/site.js looks them up as rankOf() does.
std::vector<SearchTerm> termsOf(const SearchableLesson&);

/// From this rank on, the query is exactly a lesson's topic or title, or the title of its path.
constexpr int exactRank = 80;
/// Below this rank, a lesson only mentions the query's words.
constexpr int relevantRank = 20;

/// Returns how well a lesson matches the query; zero unless the lesson has at least half of the
/// words, which Chinese writes without blanks. Of lessons with equal ranks, show the earlier lesson
/// first.
int rankOf(std::string_view typed, const std::vector<SearchTerm>&);

} // namespace lightcone::lessons
