#include "engine/real/logs/text/labels.h"

#include "engine/core/ascii.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/input/stamp.h"

#include <algorithm>
#include <array>
#include <map>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t numbersOfALine = 6;
constexpr std::size_t longestLabelGap = 4;
constexpr std::size_t longestLabelWord = 20;
constexpr std::size_t maxLabels = 24;

bool isLabelDigit(char letter)
{
    return letter >= '0' && letter <= '9';
}

bool isLabelLetter(char letter)
{
    return ascii::isAlpha(letter) || letter == '_';
}

NumberLabel::Kind meaningOfLabel(std::string word)
{
    using Names = NumberLabel::Kind;
    std::ranges::transform(word, word.begin(), ascii::toLower);
    const auto has = [&](std::initializer_list<std::string_view> parts) {
        return std::ranges::any_of(parts, [&](auto part) { return word.find(part) != word.npos; });
    };
    const auto is = [&](std::initializer_list<std::string_view> words) {
        return std::ranges::contains(words, word);
    };
    if (has({"last",  "prev",       "log",    "arg",    "req",      "repl", "entr", "snap",
             "index", "idx",        "commit", "next",   "match",    "len",  "time", "vote",
             "cmd",   "command",    "line",   "client", "host",     "port", "addr", "role",
             "state", "dispatcher", "thread", "worker", "goroutine"})
        && !is({"replica", "index"})) {
        return Names::Other;
    }
    return is({"t", "ct", "任期"}) || word.ends_with("term") || word.ends_with("epoch")
        ? Names::Term
        : is({"g", "gid", "group", "groupid"}) ? Names::Group
        : is({"to", "from", "for", "at", "of", "in", "with", "by", "is", "go", "py"})
        ? Names::Other
        : Names::Anything;
}

/// Returns the word at the end of the text: its last letters, or its last two Chinese characters.
std::string_view lastWordOf(std::string_view text)
{
    auto begin = text.size();
    while (begin > 0 && text.size() - begin < longestLabelWord && isLabelLetter(text[begin - 1])) {
        --begin;
    }
    const bool isAscii = begin < text.size();
    for (int letters = 0; !isAscii && letters < 2 && begin >= 3 && (text[begin - 3] & 0xf0) == 0xe0;
         ++letters) {
        begin -= 3;
    }
    return text.substr(begin);
}

NumberLabel labelOf(std::string_view word, std::string_view gap)
{
    NumberLabel label{std::string(word), {}, meaningOfLabel(std::string(word))};
    if (word.size() > 1) {
        std::ranges::transform(label.word, label.word.begin(), ascii::toLower);
    }
    if (!word.empty()) {
        label.pattern = (isLabelLetter(word.front()) ? "(?<![A-Za-z_.])" : "")
            + (word.size() > 1 ? "(?i:" + label.word + ")" : label.word);
    }
    for (const char sign : gap) {
        label.pattern += sign != ' '        ? Pattern::escape({&sign, 1})
            : label.pattern.ends_with(" *") ? ""
                                            : " *";
    }
    if (const auto key = label.pattern.find("\":");
        key != std::string::npos && gap.find(' ') == gap.npos) {
        label.pattern.replace(key, 2, "\" *: *"); // JSON allows any spacing around the colon.
    }
    return label;
}

/// Returns the possible labels of the number that follows `before`. For "node [", these are the
/// word with its bracket, and the bracket alone.
std::vector<NumberLabel> labelsBefore(std::string_view before)
{
    auto end = before.size();
    while (end > 0 && before.size() - end < longestLabelGap && !isLabelLetter(before[end - 1])
           && !isLabelDigit(before[end - 1]) && (before[end - 1] & 0x80) == 0) {
        --end;
    }
    const auto word = lastWordOf(before.substr(0, end));
    const auto gap = before.substr(end);
    std::vector<NumberLabel> labels;
    if (!word.empty()) {
        labels.push_back(labelOf(word, gap));
    }
    if (!gap.empty() && std::string_view("[({<#").find(gap.back()) != std::string_view::npos
        && (word.empty() || gap.size() > 1)) {
        labels.push_back(labelOf({}, gap.substr(gap.size() - 1)));
    }
    return labels;
}

} // namespace

std::vector<NumberLabel> labelsIn(const std::vector<std::string_view>& texts)
{
    std::map<std::string, std::pair<std::size_t, NumberLabel>> counted;
    for (const auto text : texts) {
        std::size_t numbers = 0;
        const bool hasColon = text.find(':') != text.npos;
        for (std::size_t at = 0; at < text.size() && numbers < numbersOfALine; ++at) {
            const bool mayBeStamp = hasColon && (at == 0 || !isLabelDigit(text[at - 1]))
                && text[at] >= '0' && text[at] <= 'Z';
            if (auto rest = text.substr(at); mayBeStamp && takeTimestamp(rest)) {
                at = text.size() - rest.size() - 1;
                continue;
            }
            if (!isLabelDigit(text[at]) || (at > 0 && isLabelDigit(text[at - 1]))) {
                continue;
            }
            for (auto& label : labelsBefore(text.substr(0, at))) {
                auto& entry = counted[label.pattern];
                entry = {entry.first + 1, std::move(label)};
                ++numbers;
            }
        }
    }
    std::vector<std::pair<std::size_t, NumberLabel>> sorted;
    for (auto& each : counted) {
        if (each.second.first * (each.second.second.kind == NumberLabel::Kind::Term ? 20 : 5)
            >= texts.size()) {
            sorted.push_back(std::move(each.second));
        }
    }
    std::ranges::stable_sort(sorted, std::greater{}, [](const auto& each) { return each.first; });
    std::vector<NumberLabel> labels;
    for (std::size_t i = 0; i < std::min(sorted.size(), maxLabels); ++i) {
        labels.push_back(std::move(sorted[i].second));
    }
    return labels;
}

} // namespace lightcone::real::logs
