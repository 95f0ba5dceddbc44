#include "engine/scenario/pacing/news.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::scenario::pacing {
namespace {

constexpr std::string_view electedNews = " is elected";
constexpr std::string_view failoverNews = " takes over";
constexpr std::string_view epochNews = "It leads in ";
constexpr std::string_view beforeRole = " is ";
constexpr std::string_view afterRole = " now";
constexpr std::string_view afterRoleWithFields = " now, with "; // only earlier releases write it
constexpr std::string_view endOfNews = ". ";

bool isNewsSentence(std::string_view sentence)
{
    const auto afterWord = [](std::string_view text) {
        return text.substr(std::min(text.find(' '), text.size()));
    };
    const auto said = afterWord(sentence);
    if (said == electedNews || said == failoverNews || sentence.starts_with(epochNews)) {
        return true;
    }
    if (!said.starts_with(beforeRole)) {
        return false;
    }
    const auto end = afterWord(said.substr(beforeRole.size()));
    return end == afterRole || end.starts_with(afterRoleWithFields);
}

} // namespace

std::string roleNews(std::string_view node, std::string_view role)
{
    return fmt::format("{}{}{}{}{}", node, beforeRole, role, afterRole, endOfNews);
}

std::string leaderNews(std::string_view node, bool isElected, std::string_view epochName,
                       std::uint64_t epoch)
{
    const auto win = fmt::format("{}{}{}", node, isElected ? electedNews : failoverNews, endOfNews);
    return epoch == 0 ? win
                      : fmt::format("{}{}{} {}{}", win, epochNews, epochName, epoch, endOfNews);
}

std::vector<std::string_view> splitNews(std::string_view text)
{
    std::vector<std::string_view> parts;
    for (auto end = text.find(endOfNews);
         end != std::string_view::npos && isNewsSentence(text.substr(0, end));
         end = text.find(endOfNews)) {
        parts.push_back(text.substr(0, end + 1));
        text.remove_prefix(end + endOfNews.size());
    }
    parts.push_back(text);
    return parts;
}

} // namespace lightcone::scenario::pacing
