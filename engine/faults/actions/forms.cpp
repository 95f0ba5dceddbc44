#include "engine/faults/actions/forms.h"

#include "engine/faults/actions/repair.h"
#include "engine/faults/actions/setting_values.h"
#include "engine/faults/actions/suggestion.h"
#include "engine/faults/actions/verbs.h"

#include <algorithm>
#include <utility>

namespace lightcone::faults::actions::forms {
namespace {

/// Parses a probability that is written as 0.2 or 20%.
double parseChance(const WordReader& words, Setting setting)
{
    constexpr std::string_view expected = "a probability from 0 to 1 or from 0% to 100%";
    const bool percent = setting.value.ends_with('%');
    if (percent) {
        setting.value.pop_back();
    }
    const auto value = parseNumber<double>(words, setting, expected) / (percent ? 100 : 1);
    if (!(value >= 0 && value <= 1)) {
        words.throwError("expected " + std::string(expected) + ", found '" + setting.value
                             + (percent ? "%'" : "'"),
                         setting.valuePosition);
    }
    return value;
}

/// Reads the ends of a link, written as "a b" or "a -> b".
LinkAction ends(WordReader& words, Verb verb)
{
    auto from = words.readNodeReference();
    const bool oneWay = words.takeIf("->");
    return {verb, std::move(from), words.readNodeReference(), oneWay};
}

/// Reads the number after the word "number".
std::uint32_t readOrdinal(WordReader& words)
{
    const auto where = words.sourcePosition();
    const Setting setting{"number", std::string(words.take("a number")), where, where};
    const auto number =
        parseNumber<std::uint32_t>(words, setting, "a whole number from 1 to 4294967295");
    if (number == 0) {
        words.throwError("expected a number of at least 1", where);
    }
    return number;
}

MessageName messageName(WordReader& words)
{
    MessageName name;
    name.type = words.take("a message type");
    words.take("from");
    name.from = words.readNodeReference();
    if (!words.takeIf("to")) {
        words.throwExpected("to");
    }
    name.to = words.readNodeReference();
    if (words.takeIf("number")) {
        name.number = readOrdinal(words);
    }
    return name;
}

/// Returns a reader at the last occurrence of `keyword` that is followed by a number, or nullopt.
/// Without the number, the keyword could be the name of a node.
std::optional<WordReader> findSuffix(const WordReader& words, std::string_view keyword)
{
    for (auto i = words.count(); i > words.wordIndex() + 2; --i) {
        const auto next = words.at(i - 1).front();
        if (words.at(i - 2) == keyword
            && (isDigit(next) || next == '-' || next == '+' || next == '.')
            && words.at(i - 1) != "->") {
            auto suffix = words;
            suffix.seek(i - 2);
            return suffix;
        }
    }
    return std::nullopt;
}

bool canHaveSuffix(const WordReader& words)
{
    const auto* card = findVerb(words.peek());
    if (card == nullptr || card->verb != Verb::Request) {
        return card != nullptr;
    }
    // The body of a request can have any words. So its suffix must follow the client or the
    // receiver, as in `request slow 10 to b1 for 1s`.
    auto suffix = findSuffix(words, "for");
    suffix = suffix ? suffix : findSuffix(words, "every");
    if (!suffix || suffix->wordIndex() < words.wordIndex() + 4) {
        return false;
    }
    const auto side = words.at(suffix->wordIndex() - 2);
    return side == "to" || side == "from";
}

void ruleOption(WordReader& words, AddRule& rule)
{
    const auto where = words.sourcePosition();
    const auto word = words.take("from, to, times, chance or as");
    const auto value = [&](std::string_view expected) {
        const auto at = words.sourcePosition();
        return Setting{std::string(word), std::string(words.take(expected)), where, at};
    };
    if (word == "from") {
        rule.from = words.readNodeReference();
    } else if (word == "to") {
        rule.to = words.readNodeReference();
    } else if (word == "times") {
        rule.times = parseNumber<std::uint32_t>(words, value("a number"),
                                                "a whole number from 1 to 4294967295");
        if (*rule.times == 0) {
            words.throwError("expected a count of at least 1 for 'times'", where);
        }
    } else if (word == "chance") {
        rule.chance = parseChance(words, value("a probability"));
    } else if (word == "as") {
        const auto name = value("a name");
        if (!isName(name.value)) {
            words.throwError("expected a name, found '" + name.value.substr(0, 40) + "'",
                             name.valuePosition);
        }
        rule.name = name.value;
    } else {
        words.throwError("expected from, to, times, chance or as, found '"
                             + std::string(word.substr(0, 40)) + "'",
                         where);
    }
}

/// Splits the text at the separator characters, and keeps empty parts. A query in parentheses is
/// not split.
LogicalLine splitAt(std::string_view separators, SourceText source)
{
    LogicalLine parts{std::move(source), {{0, 0}}};
    const auto& text = parts.source.text;
    std::size_t depth = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        depth += text[i] == '(' ? 1 : 0;
        depth -= text[i] == ')' && depth > 0 ? 1 : 0;
        if (depth == 0 && separators.contains(text[i])) {
            parts.words.push_back({i + 1, i + 1});
        } else {
            parts.words.back().end = i + 1;
        }
    }
    return parts;
}

/// Parses a group of nodes, written as "n1 n2", "n1,n2" or "{n1 n2}".
std::vector<NodeReference> groupIn(SourceText source)
{
    auto& text = source.text;
    const auto first = text.find_first_not_of(' ');
    const auto last = text.find_last_not_of(' ');
    if (first != std::string::npos && text[first] == '{' && text[last] == '}') {
        text[first] = ' ';
        text.resize(last);
    }
    std::ranges::replace(text, ',', ' ');
    auto inner = splitAt(" ", std::move(source));
    std::erase_if(inner.words, [](const auto& word) { return word.begin == word.end; });
    WordReader names(inner);
    std::vector<NodeReference> group;
    do {
        group.push_back(names.readNodeReference());
    } while (!names.atEnd());
    return group;
}

} // namespace

Act parseNodeAction(WordReader& words, Verb verb)
{
    auto node = words.readNodeReference();
    words.expectEnd();
    return NodeAction{verb, std::move(node)};
}

Act parseLinkAction(WordReader& words, Verb verb)
{
    auto act = ends(words, verb);
    words.expectEnd();
    return act;
}

Act parseLinkOrNodeAction(WordReader& words, Verb verb)
{
    return words.remaining() <= 1 ? LinkAction{verb, words.readNodeReference()}
                                  : parseLinkAction(words, verb);
}

Act parseAnyLinksAction(WordReader& words, Verb verb)
{
    return words.atEnd() ? LinkAction{verb} : parseLinkOrNodeAction(words, verb);
}

Act parsePartition(WordReader& words, Verb)
{
    constexpr std::string_view expected = "groups such as {n1 n2} {n3 n4 n5}";
    Partition split;
    const auto first = words.wordIndex();
    if (!words.atEnd()) {
        const auto sides = splitAt("|", words.readUpTo(words.count(), expected));
        words.seek(first);
        if (sides.words.size() > 1) {
            for (const auto& side : sides.words) {
                split.groups.push_back(groupIn(sides.part(side.begin, side.end)));
            }
            words.seek(words.count());
        }
    }
    while (!words.atEnd()) {
        const auto word = words.peek();
        if (word.front() != '{' || word.back() != '}' || word.size() < 3) {
            words.throwExpected(expected);
        }
        split.groups.push_back(groupIn(words.readUpTo(words.wordIndex() + 1, expected)));
    }
    if (split.groups.empty()) {
        words.throwExpected(expected);
    }
    return split;
}

Act parseLinkSettings(WordReader& words, Verb verb)
{
    ConfigureLink link;
    const auto second = words.peek(1);
    const bool namesOneNode = second == "reset" ? words.remaining() == 2
                                                : !second.starts_with('(') && second.contains('=');
    if (verb == Verb::ChangeLink && namesOneNode) {
        link.from = words.readNodeReference();
    } else if (verb == Verb::ChangeLink) {
        auto between = ends(words, verb);
        link.from = std::move(between.from);
        link.to = std::move(between.to);
        link.oneWay = between.oneWay;
    }
    constexpr std::string_view expected = "a setting such as latency=50ms or loss=20%, or reset";
    if (words.takeIf("reset")) {
        words.expectEnd();
        return link;
    }
    link.settings = words.readSettings(expected);
    if (link.settings.empty()) {
        words.throwExpected(expected);
    }
    return link;
}

Act parsePickOrFire(WordReader& words, Verb verb)
{
    const bool picked = verb == Verb::Pick;
    if (picked
        && (words.peek().starts_with('#') || (words.peek(1) == "from" && words.remaining() > 3))) {
        return parseMessageAction(words, verb);
    }
    if (picked && words.atEnd()) {
        words.throwExpected("a message such as #812, or a node and its timer");
    }
    TimerAction fire;
    fire.picked = picked;
    fire.node = words.readNodeReference();
    fire.timerPosition = words.sourcePosition();
    fire.timer = words.take("a timer name");
    if (!isName(fire.timer)) {
        words.throwError("expected a timer name, found '" + fire.timer.substr(0, 40) + "'",
                         fire.timerPosition);
    }
    if (!words.atEnd()) {
        const auto about = words.readSetting("about=NUMBER");
        if (about.key != "about") {
            words.throwError("expected about=NUMBER, found '" + about.key + "'", about.position);
        }
        fire.about = parseNumber<std::uint64_t>(words, about, "a whole number of zero or more");
    }
    words.expectEnd();
    return fire;
}

Act parseMessageAction(WordReader& words, Verb verb)
{
    MessageAction act{verb};
    if (words.peek(1) == "from" && isName(words.peek())) {
        act.name = messageName(words);
    } else {
        act.message = words.readEventId("a message number such as #812");
    }
    if (verb == Verb::DelayMessage) {
        const auto where = words.sourcePosition();
        act.by = words.readDuration("a duration such as 20ms");
        if (act.by <= Duration::zero()) {
            words.throwError("expected a delay greater than 0", where);
        }
    }
    words.expectEnd();
    return act;
}

Act parseAddRule(WordReader& words, Verb)
{
    constexpr std::string_view expected = "hold, drop, delay or duplicate";
    AddRule rule{};
    const auto where = words.sourcePosition();
    const auto verb = words.take(expected);
    if (verb == "hold") {
        rule.verb = network::RuleAction::Hold;
    } else if (verb == "drop") {
        rule.verb = network::RuleAction::Drop;
    } else if (verb == "delay") {
        rule.verb = network::RuleAction::Delay;
        rule.by = words.readNonNegativeDuration("a duration such as 20ms");
    } else if (verb == "duplicate") {
        rule.verb = network::RuleAction::Duplicate;
    } else {
        words.throwError("expected " + std::string(expected) + ", found '"
                             + std::string(verb.substr(0, 40)) + "'",
                         where);
    }
    rule.typePosition = words.sourcePosition();
    rule.type = words.take("a message type or 'any'");
    if (!isName(rule.type)) {
        words.throwError("expected a message type or 'any', found '" + rule.type.substr(0, 40)
                             + "'",
                         rule.typePosition);
    }
    while (!words.atEnd()) {
        ruleOption(words, rule);
    }
    return rule;
}

Act parseRemoveRule(WordReader& words, Verb)
{
    if (words.atEnd()) {
        return RemoveRule{};
    }
    const auto where = words.sourcePosition();
    RemoveRule act{std::string(words.take("a rule name"))};
    if (!isName(act.name) && !std::ranges::all_of(act.name, isDigit)) {
        words.throwError("expected a rule name, found '" + act.name.substr(0, 40) + "'", where);
    }
    words.expectEnd();
    return act;
}

Act parseEndFault(WordReader& words, Verb)
{
    constexpr std::string_view expected = "a fault that can end, such as 'network loss=30%'";
    const auto where = words.sourcePosition();
    const auto* card = findVerb(words.peek());
    if (card == nullptr || card->role != VerbRole::StartsFault) {
        words.throwExpected(expected);
    }
    words.take(expected);
    const auto count = words.count();
    std::uint32_t number = 1;
    if (auto suffix = findSuffix(words, "number")) {
        words.endAt(suffix->wordIndex());
        suffix->take("number");
        number = readOrdinal(*suffix);
        suffix->expectEnd();
    }
    auto end = endOf(card->read(words, card->verb));
    if (!end) {
        words.throwError("expected " + std::string(expected), where);
    }
    words.endAt(count);
    words.seek(count);
    end->number = number;
    return std::move(*end);
}

Act parseRequest(WordReader& words, Verb)
{
    Request act;
    constexpr std::string_view expected = "a request such as put x 1";
    auto end = words.count();
    const auto first = words.wordIndex() + 1;
    while (end >= first + 2 && (words.at(end - 2) == "from" || words.at(end - 2) == "to")) {
        end -= 2;
    }
    act.body = words.readUpTo(std::min(end, words.count()), expected);
    while (!words.atEnd()) {
        const auto where = words.sourcePosition();
        const bool from = words.take("from") == "from";
        auto& side = from ? act.from : act.to;
        if (side) {
            words.throwError(std::string(from ? "'from'" : "'to'") + " is given twice", where);
        }
        side = words.readNodeReference();
    }
    return act;
}

Act parseReseed(WordReader& words, Verb)
{
    const auto where = words.sourcePosition();
    const Setting seed{"reseed", std::string(words.take("a seed such as 7")), where, where};
    const Reseed act{parseNumber<std::uint64_t>(words, seed, "a whole number of zero or more")};
    words.expectEnd();
    return act;
}

std::optional<Repetition> takeRepetition(WordReader& words)
{
    auto suffix = canHaveSuffix(words) ? findSuffix(words, "every") : std::nullopt;
    if (!suffix) {
        return std::nullopt;
    }
    words.endAt(suffix->wordIndex());
    suffix->take("every");
    Repetition repetition{suffix->readPositiveDuration("a duration such as 1s")};
    const auto refuseLength = [&] {
        if (suffix->peek() == "for") {
            words.throwError("expected 'for' before 'every', as in: for 300ms every 1s times 12",
                             suffix->sourcePosition());
        }
    };
    refuseLength();
    if (!suffix->takeIf("times")) {
        suffix->throwExpected("'times' and a count, as in: every 1s times 12");
    }
    const auto where = suffix->sourcePosition();
    const auto expected = "a whole number from 1 to " + std::to_string(maxRepetitions);
    const Setting times{"times", std::string(suffix->take(expected)), where, where};
    repetition.times = parseNumber<std::uint32_t>(words, times, expected);
    if (repetition.times == 0 || repetition.times > maxRepetitions) {
        words.throwError("expected " + expected + " for 'times', found '" + times.value + "'",
                         where);
    }
    refuseLength();
    suffix->expectEnd();
    return repetition;
}

std::optional<Duration> takeLength(WordReader& words)
{
    auto suffix = canHaveSuffix(words) ? findSuffix(words, "for") : std::nullopt;
    if (!suffix) {
        return std::nullopt;
    }
    words.endAt(suffix->wordIndex());
    suffix->take("for");
    const auto length = suffix->readPositiveDuration("a duration such as 1s");
    if (suffix->takeIf("every")) {
        suffix->throwExpected("a duration such as 1s");
    }
    suffix->expectEnd();
    return length;
}

const std::vector<std::string>& loadSettingKeys()
{
    static const std::vector<std::string> known{"clients",      "loop",     "rate", "arrivals",
                                                "think",        "duration", "mix",  "keys",
                                                "distribution", "length",   "seed", "values"};
    return known;
}

Act parseLoad(WordReader& words, Verb)
{
    const auto& known = loadSettingKeys();
    if (words.takeIf("stop")) {
        words.expectEnd();
        return Load{true};
    }
    Load act{false, words.readSettings("a setting such as clients=3 or rate=200/s, or stop")};
    for (const auto& setting : act.settings) {
        if (std::ranges::find(known, setting.key) == known.end()) {
            words.throwError("'" + setting.key
                                 + "' is not a load setting: " + suggestion(setting.key, known),
                             setting.position);
        }
    }
    return act;
}

} // namespace lightcone::faults::actions::forms
