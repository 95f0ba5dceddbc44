#include "engine/scenario/parser/reading/hints.h"

#include "engine/core/ascii.h"
#include "engine/faults/actions/suggestion.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/parser/scenario.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace lightcone::scenario::parser {
namespace {

/// Maps the verbs of other tools to our verbs.
constexpr std::array<std::pair<std::string_view, std::string_view>, 16> verbsElsewhere{{
    {"assert", "expect"},
    {"check", "expect"},
    {"verify", "expect"},
    {"await", "until"},
    {"sleep", "run"},
    {"wait", "until"},
    {"kill", "crash"},
    {"reboot", "restart"},
    {"recover", "restart"},
    {"suspend", "pause"},
    {"disconnect", "cut"},
    {"disconnect", "isolate"},
    {"split", "partition"},
    {"reconnect", "heal"},
    {"print", "say"},
    {"echo", "say"},
}};

/// A suggested correction: `words` replaces the verb and the `replaced` words after it.
struct VerbCorrection
{
    std::string words;
    std::size_t replaced = 0;
};

std::vector<VerbCorrection> rewordingsOf(std::string_view verb,
                                         const faults::actions::WordReader& words)
{
    const auto& verbs = allVerbs();
    const auto isVerb = [&](std::string_view word) { return std::ranges::contains(verbs, word); };
    std::vector<VerbCorrection> all;
    if (verb == "wait" && (words.peek() == "until" || words.peek() == "for")) {
        all.push_back({faults::actions::isDigit(words.peek(1).empty() ? ' ' : words.peek(1).front())
                           ? "run"
                           : "until",
                       1});
    }
    for (const auto& [theirs, ours] : verbsElsewhere) {
        if (verb == theirs) {
            all.push_back({std::string(ours)});
        }
    }
    if (words.remaining() == 1 && isVerb(words.peek())) {
        all.push_back({fmt::format("{} {}", words.peek(), verb), 1});
    }
    // Recognize a link setting that is used as a verb, as in "latency n1 n2 80ms" or "loss 5%".
    if (const auto last = words.remaining() - 1; last == 0 || last == 2) {
        const faults::actions::Setting setting{std::string(verb), std::string(words.peek(last))};
        if (faults::actions::changeOf({.settings = {setting}})) {
            const auto ends =
                last == 0 ? "network" : fmt::format("link {} {}", words.peek(), words.peek(1));
            all.push_back(
                {ends + " " + faults::actions::toText(std::vector{setting}), words.remaining()});
        }
    }
    if (const auto* nearest = faults::actions::closestMatch(verb, verbs)) {
        all.push_back({*nearest});
    }
    return all;
}

/// Normalizes a word for comparison: round_robin, round-robin and roundRobin all become
/// "roundrobin".
std::string lettersOf(std::string_view word)
{
    auto letters = ascii::lowerCase(word);
    std::erase_if(letters, [](char c) { return c == '_' || c == '-'; });
    return letters;
}

} // namespace

const std::vector<std::string>& allVerbs()
{
    static const auto verbs = [] {
        std::vector<std::string> all{"say",  "ask",   "until", "run",   "at",     "expect",
                                     "stop", "let",   "stage", "show",  "hide",   "rename",
                                     "draw", "erase", "vary",  "seeds", "measure"};
        std::ranges::copy(faults::actions::verbWords(), std::back_inserter(all));
        std::ranges::sort(all);
        return all;
    }();
    return verbs;
}

std::string verbSuggestion(const faults::actions::WordReader& words)
{
    const auto& sentence = words.logicalLine();
    const std::string_view text = sentence.source.text;
    const auto verb = words.wordIndex() - 1;
    const auto before = text.substr(0, sentence.words[verb].begin);
    for (const auto& [meant, replaced] : rewordingsOf(sentence.word(verb), words)) {
        const auto after = text.substr(sentence.words[verb + replaced].end);
        if (parseScenario(fmt::format("cluster any\n{}{}{}", before, meant, after))) {
            return "did you mean '" + meant + "'?";
        }
    }
    return fmt::format("expected one of: {}", fmt::join(allVerbs(), ", "));
}

std::string settingSuggestion(const faults::actions::Setting& setting, const node::Card& card,
                              const std::vector<std::string>& known)
{
    std::vector<std::string> fitting;
    for (const auto& parameter : card.parameters) {
        const auto& shape = parameter.byDefault.shape();
        if (!shape) {
            continue;
        }
        for (const auto& value : shape->enumerators) {
            if (lettersOf(value.name) == lettersOf(setting.value)) {
                fitting.push_back(parameter.name + "=" + value.name);
            }
        }
    }
    // A word that appears in a parameter's description is not a typo. For example, do not suggest
    // "spares" for "shards".
    const auto* nearest = faults::actions::closestMatch(setting.key, known);
    const auto mentions = [word = " " + setting.key + " "](const node::ParameterCard& each) {
        return each.text.contains(word);
    };
    if (nearest != nullptr && !nearest->starts_with(setting.key)
        && !setting.key.starts_with(*nearest) && std::ranges::any_of(card.parameters, mentions)) {
        return fmt::format("expected one of: {}", fmt::join(known, ", "));
    }
    return fitting.size() == 1 && nearest == nullptr
        ? "did you mean '" + fitting.front() + "'?"
        : faults::actions::suggestion(setting.key, known);
}

std::string fullProtocolName(std::string_view word)
{
    return std::string(ascii::lowerCase(word) == "2pc" ? "two_phase_commit" : word);
}

} // namespace lightcone::scenario::parser
