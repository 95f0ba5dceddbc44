#include "engine/scenario/pacing/announcements.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::scenario::pacing {
namespace {

constexpr std::string_view electedPhrase = " is elected";
constexpr std::string_view failoverPhrase = " takes over";
constexpr std::string_view epochPhrase = "It leads in ";
constexpr std::string_view beforeRole = " is ";
constexpr std::string_view afterRole = " now";
constexpr std::string_view afterRoleWithFields = " now, with "; // only in stored scenarios
constexpr std::string_view sentenceEnd = ". ";

bool isAnnouncement(std::string_view sentence)
{
    const auto afterWord = [](std::string_view text) {
        return text.substr(std::min(text.find(' '), text.size()));
    };
    const auto message = afterWord(sentence);
    if (message == electedPhrase || message == failoverPhrase
        || sentence.starts_with(epochPhrase)) {
        return true;
    }
    if (!message.starts_with(beforeRole)) {
        return false;
    }
    const auto end = afterWord(message.substr(beforeRole.size()));
    return end == afterRole || end.starts_with(afterRoleWithFields);
}

} // namespace

std::string roleAnnouncement(std::string_view node, std::string_view role)
{
    return fmt::format("{}{}{}{}{}", node, beforeRole, role, afterRole, sentenceEnd);
}

std::string leaderAnnouncement(std::string_view node, bool isElected, std::string_view epochName,
                               std::uint64_t epoch)
{
    const auto win =
        fmt::format("{}{}{}", node, isElected ? electedPhrase : failoverPhrase, sentenceEnd);
    return epoch == 0 ? win
                      : fmt::format("{}{}{} {}{}", win, epochPhrase, epochName, epoch, sentenceEnd);
}

std::vector<std::string_view> splitAnnouncements(std::string_view text)
{
    std::vector<std::string_view> parts;
    for (auto end = text.find(sentenceEnd);
         end != std::string_view::npos && isAnnouncement(text.substr(0, end));
         end = text.find(sentenceEnd)) {
        parts.push_back(text.substr(0, end + 1));
        text.remove_prefix(end + sentenceEnd.size());
    }
    parts.push_back(text);
    return parts;
}

} // namespace lightcone::scenario::pacing
