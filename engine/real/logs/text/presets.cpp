#include "engine/real/logs/text/presets.h"

#include "engine/real/logs/import.h"
#include "engine/real/logs/text/json_key_guesser.h"
#include "engine/real/logs/text/line_reader.h"
#include "engine/real/logs/text/system_mappings.h"
#include "engine/real/logs/text/text_log.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace lightcone::real::logs {
namespace {

constexpr std::string_view studentsName = "6.824";
constexpr std::string_view goLogName = "Go's log";
constexpr std::string_view shivizName = "ShiViz";
constexpr std::string_view clockFirstName = "ShiViz, clock first";
constexpr std::string_view clockLastName = "ShiViz, clock last";
constexpr std::size_t linesForPresets = 400;
constexpr std::size_t inputsForPresets = 50;
constexpr std::size_t bytesForSystems = 1 << 20;
constexpr std::size_t phrasesOfRoles = 6; ///< the first 6 rules of raftPhrases() set the role
constexpr Duration studentsUnit = std::chrono::microseconds(100);

constexpr std::string_view shivizClockLine = R"((?<node>\S+) (?<clock>\{ ?".*\}) *$)";

/// Returns rules for the phrases that students' Raft implementations typically log. Verdicts depend
/// on these rules, so they match only phrases that are clearly about the line's writer.
std::vector<MappingRule> raftPhrases()
{
    // The phrase must not follow a word such as "not" or "if", or the name of another node.
    const std::string own =
        R"((?<![a-z,] S\d )(?<!not )(?<!try )(?<!n't )(?<!to )(?<!will )(?<!if ))";
    const std::string termIs = R"((?:T[:=]?|[Tt]erm[ :=]*)(?<term>\d+))";
    const std::string term = "(?:(?:(?:in|at|for|of|with) )?" + termIs + ")?";
    const std::string becomes =
        R"(\b(?:[Bb]ec[ao]m(?:es?|ing)|[Cc]onvert(?:s|ed|ing)?(?: to)?) (?:the |a |new )*)";
    return {
        {R"((?:ollower|andidate|eader)(?: term \d+)? ?-> ?(?<role>Follower|Candidate|Leader))"
         R"(,? ?(?:[Ff]or |term )?(?:T\d+ ?-> ?)?(?:T?(?<term>\d+))?)"},
        {own + becomes + R"((?<role>(?i)leader|candidate|follower)\b,? ?)" + term},
        // Read the term column only when a node becomes leader. In other lines, the column may hold
        // a message's term, or the term before a change.
        {R"(\bS\d+ T:?(?<term>\d+)\b.*?)" + own + becomes + "[Ll]eader"},
        {own + R"(\bw(?:on|ins) (?:the )?election ?)" + term, {{"role", "leader"}}},
        {own + R"(\b[Ss]tepp?(?:s|ed|ing)? down\b)", {{"role", "follower"}}},
        {own
             + R"(\b(?<timedOut>[Ss]tart(?:s|ed|ing)? (?:an? |new |to join )*[Ee]lect(?:ion)?)\b)"
               R"((?! (?i:timer|timeout(?!=)|ticker|loop|thread|monitor)),? ?)"
             + term,
         {{"role", "candidate"}}},
        // Skip a vote in a line that also mentions a step-down, because that line may have the
        // previous term.
        {own
         + R"((?<!ready )\b(?:[Vv]ote[sd]? for|[Gg]rant(?:s|ed|ing)? (?:its |a )?[Vv]ote (?:to|for)) )"
           R"((?:S|(?i:server|node|peer|raft|candidate) ?)?(?<vote>\d+)\b(?!.*[Ff]ollower|\)) ?)"
         + term},
        {R"(\b(?:[Pp]ersist|[Ss]ave).{0,40}?)" + termIs
         + R"(,? (?:[Vv]oted?For|VF):? ?S?(?<vote>-?\d+))"},
        {R"(\b[Uu]pdate[sd]? (?:[Tt]he )?commit ?[Ii]ndex )"
         R"((?:as |to |= ?|\d+ ?-> ?|from \d+ to )(?<commit>\d+))"},
        {R"(\d,? (?<started>is made|(?:start|mak)ing\.\.\.|built|[Ss]tarted|[Rr]estart(?:s|ed)))"
         R"((?: *$| (?:at|in|with) ))"},
        {R"(\d (?<started>[Rr]eads? ?[Pp]ersist)\b)"},
    };
}

/// Returns a pattern for a clause whose subject is the writer or is omitted, such as "I am now the
/// primary". "Primary" and "master" also describe keys, branches and other nodes, so the words
/// around the role must fit too. With `allowsName`, the clause may follow a node's name, which
/// ReportedWinDetector then examines.
std::string ownClause(std::string_view verbs, std::string_view roles, bool allowsName)
{
    return fmt::format(
        R"((?i)(?:^|"|(?:[\]:,.;|*#>)-]|\b(?-i:[A-Z]+)|{}) +))"
        R"((?:(?:i|i'm|we|(?:this|the) (?:node|member|server|instance)|successfully|and|has|have|)"
        R"(been|is|am|are|was) )*(?:{}) (?:the |a |new |state )*(?:{}))"
        R"((?= *$| *[^\w\s'/=-]| (?:role|state|mode|node|in|for|at|of|from|to|with|after|and|as|)"
        R"(now|since|because|due|term|complete)\b))",
        allowsName ? R"(\d)" : R"(:\d\d[.,\d]*(?:Z|[-+][\d:]+)?)", verbs, roles);
}

constexpr std::string_view primaryRoles = "primary|master";
constexpr std::string_view replicaRoles = "secondary|replica|standby|backup|slave";
constexpr std::string_view roleChangeVerbs =
    R"(bec[ao]m(?:es?|ing)|assum(?:es|ed|ing)|enter(?:s|ed|ing)|now(?: acting as)?|elected(?: as)?|)"
    R"((?:(?:promot|demot|reconfigur)(?:ed|ing)(?: self| myself)?|turn(?:ed|ing)|)"
    R"((?:state )?transition(?:ed|ing)?(?: from \w+)?|(?:chang|switch)(?:ed|ing) (?:role|state))"
    R"((?: from \w+)?) (?:to|into|as))";

/// Returns the JSON keys that the system's logger uses in this text. The result is empty if the log
/// is not JSON.
std::vector<MeaningAssignment> keysOfSystem(const SystemMapping& system, std::string_view text)
{
    std::vector<MeaningAssignment> fields;
    const auto hasKeys = [&](TextLine line) {
        // Parse this line on its own to strip a prefix of Docker Compose, which anyLineWith()
        // leaves in place.
        LineIterator(line.text).next(line);
        JsonKeyGuesser keys;
        if (keys.add(line.text)) {
            fields = keys.loggerFields();
        }
        return !fields.empty();
    };
    const bool isJson = text.find('{') != text.npos
        && std::ranges::any_of(system.jsonCues,
                               [&](auto cue) { return anyLineWith(text, cue, hasKeys); });
    return isJson ? fields : std::vector<MeaningAssignment>();
}

/// Returns the mapping of a known system, such as ZooKeeper, if a line contains one of the system's
/// cues and fits its format.
std::optional<Mapping> systemMappingFor(std::span<const InputFile> inputs)
{
    for (const auto& input : inputs.first(std::min(inputs.size(), inputsForPresets))) {
        const auto text = std::string_view(input.text).substr(0, bytesForSystems);
        for (const auto& system : systemMappings()) {
            if (auto fields = keysOfSystem(system, text); !fields.empty()) {
                auto mapping = system.mapping;
                mapping.fields = std::move(fields);
                return mapping;
            }
            std::optional<LineReader> reader;
            const auto isRead = [&](const TextLine& line) {
                if (!reader) {
                    reader = LineReader::compile(system.mapping, LineReader::Depth::Forms).value();
                }
                LineIterator lines(line.text);
                ParsedLine parsedLine;
                return reader->read(lines, parsedLine) && parsedLine.has(MeaningSlot::Time);
            };
            if (std::ranges::any_of(system.cues,
                                    [&](auto cue) { return anyLineWith(text, cue, isRead); })) {
                return system.mapping;
            }
        }
    }
    return std::nullopt;
}

/// Returns the line format of 6.824 logs. `beforeNode` is the pattern for the text before a
/// server's number.
std::string studentsForm(std::string_view beforeNode)
{
    return R"(^(?<time>\d{6,}) (?:T(?<term>\d+) )?(?:(?<topic>[A-Z][A-Z0-9]{2,5}) +|(?=S\d )))"
           "(?:"
        + std::string(beforeNode)
        + R"((?<node>\d+)(?:\|T(?<term>\d+))?\]?[:,]?(?: +|$))?)"
          R"((?<text>(?:[Tt]erm (?<term>\d+) )?.*))";
}

Mapping studentsPreset()
{
    Mapping mapping{std::string(studentsName)};
    mapping.lines = {studentsForm(R"(\[?S)")};
    mapping.rules = raftPhrases();
    mapping.nodePrefix = "S";
    mapping.unit = studentsUnit;
    mapping.oneClock = true;
    addGoTests(mapping);
    return mapping;
}

Mapping goLogPreset()
{
    Mapping mapping{std::string(goLogName)};
    mapping.lines = {
        R"(^(?:\[?(?<topic>[A-Z]+)\]?:? *)?(?<time>\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(?:\.\d+)?) )"
        R"((?:\S+\.go:\d+: )?(?:\[?(?<topic>[A-Z]{4,7})\]?:? )?(?<text>.*))"};
    mapping.rules = {nodeNameRule()};
    std::ranges::move(raftPhrases(), std::back_inserter(mapping.rules));
    mapping.nodePrefix = "S";
    mapping.oneClock = true;
    addGoTests(mapping);
    return mapping;
}

Mapping shivizPreset(std::string_view name, std::string form)
{
    Mapping mapping{std::string(name), {std::move(form)}};
    mapping.run = "^=== (?<name>.*) ===$";
    return mapping;
}

/// Returns the mapping in the header of a ShiViz file, if any. The first line may hold the pattern
/// for events, and the second line the pattern that separates runs.
std::optional<Mapping> mappingInHeader(std::string_view head)
{
    const auto first = head.substr(0, head.find('\n'));
    if (first.find("(?<clock>") == first.npos || first.find("(?<host>") == first.npos
        || !Pattern::compile(first)) {
        return std::nullopt;
    }
    head.remove_prefix(std::min(first.size() + 1, head.size()));
    auto second = head.substr(0, head.find('\n'));
    second = second.substr(0, second.find_last_not_of(' ') + 1);
    Mapping mapping{"ShiViz, with its own pattern", {std::string(first)}};
    mapping.ignored = {R"(\(\?<clock>)"};
    if (!second.empty() && Pattern::compile(second)) {
        // The header line with the separator pattern may match that pattern, but must not begin a
        // run.
        mapping.run = fmt::format("^(?!{}$)(?:{})", Pattern::escape(second), second);
        mapping.ignored.push_back("^" + Pattern::escape(second) + "$");
    }
    return mapping;
}

/// Returns true if each clock line comes before its text line. Both ShiViz layouts match the same
/// files, but the wrong layout attaches each text to the wrong event. The first lines decide, or
/// the last line if the file has a preamble.
bool hasClockFirst(const InputFile& input)
{
    auto clock = Pattern::compile("^(?:\\d+ )?" + std::string(shivizClockLine)).value();
    LineIterator lines(input.head());
    std::size_t texts = 0;
    for (TextLine line; lines.next(line) && !clock.search(line.text);) {
        texts += line.text.starts_with("=== ") ? 0 : 1;
    }
    auto last = std::string_view(input.text);
    last = last.substr(0, last.find_last_not_of(" \n") + 1);
    return texts == 0 || (texts > 1 && !clock.search(last.substr(last.rfind('\n') + 1)));
}

/// Returns how many of the first lines the mapping parses as events, or 0 if it parses less than a
/// third of them.
std::size_t linesReadBy(LineReader& reader, std::string_view head)
{
    LineIterator lines(head);
    std::size_t read = 0;
    std::size_t unread = 0;
    for (ParsedLine line; read + unread < linesForPresets && reader.read(lines, line);) {
        read += line.kind == ParsedLine::Kind::Event ? line.lines : 0;
        unread +=
            line.kind == ParsedLine::Kind::NotUnderstood && !isContinuationLine(line.line.text) ? 1
                                                                                                : 0;
    }
    if (read == 0 || read * 2 >= unread) {
        return read;
    }
    const auto rest = skipBanner(head);
    return rest.size() < head.size() ? linesReadBy(reader, rest) : 0;
}

/// Infers the unit of the time counter, which varies between students. Compares the counter's range
/// with the duration that the tester reports for the first test.
Duration unitByTester(const InputFile& input, Duration usual)
{
    const auto text = std::string_view(input.text);
    const auto passed = std::min(text.find("... Passed -- "), text.size());
    auto seconds = Pattern::compile(R"(^\.\.\. Passed -- +(\d+\.\d+))").value();
    const auto took =
        seconds.search(text.substr(passed, 40)) ? parseTimestamp(seconds.group(1U)) : std::nullopt;
    auto counter = Pattern::compile(R"(^(\d{6,12}) )", Pattern::Anchors::Text).value();
    std::optional<Duration> first;
    Duration span{};
    LineIterator lines(took ? text.substr(0, passed) : "");
    for (TextLine line; lines.next(line);) {
        if (const auto count = counter.search(line.text)
                ? parseTimestamp(counter.group(1U), Duration(1))
                : std::nullopt) {
            first = first.value_or(count->time);
            span = count->time - *first;
        }
    }
    for (const Duration unit : {usual / 100, usual / 10, usual * 10}) {
        if (took && span > Duration{} && abs(unit * span.count() - took->time) < took->time / 10) {
            return unit;
        }
    }
    return usual;
}

bool hasLineLike(const InputFile& input, std::string_view source)
{
    auto pattern = Pattern::compile(source, Pattern::Anchors::EachLine).value();
    return pattern.search(input.head());
}

/// Adapts a preset to the inputs. For example, Go's log format does not name the writer, so nodes
/// are taken from files or line prefixes if these differ.
Mapping fittedTo(Mapping mapping, std::span<const InputFile> inputs)
{
    if (mapping.name == studentsName && !inputs.empty()) {
        mapping.unit = unitByTester(inputs.front(), mapping.unit);
        if (!hasLineLike(inputs.front(), R"([ \[]S\d)")) {
            mapping.lines = {studentsForm(R"((?=\d\b))")};
        }
    }
    const auto hasTests = [](const InputFile& input) {
        return input.head().contains("Test") && input.head().contains(" ...\n");
    };
    if (mapping.name != goLogName || std::ranges::any_of(inputs, hasTests)) {
        return mapping;
    }
    if (const auto origins = originsOf(inputs); !origins.empty()) {
        mapping.rules.erase(mapping.rules.begin());
        mapping.oneClock = false;
        mapping.nodePrefix = prefixOfNodes(origins);
    }
    return mapping;
}

std::optional<Mapping> bestPreset(std::span<const InputFile> inputs, std::string_view family)
{
    inputs = inputs.first(std::min(inputs.size(), inputsForPresets));
    for (const auto& input : inputs) {
        if (auto own = mappingInHeader(input.head()); own && own->name.starts_with(family)) {
            return own;
        }
    }
    std::optional<Mapping> best;
    std::size_t maximum = 0;
    auto all = presets();
    all.resize(all.size() - systemMappings().size());
    for (auto& preset : all) {
        auto reader = LineReader::compile(preset, LineReader::Depth::Forms).value();
        const bool twoLines = preset.name == clockFirstName || preset.name == clockLastName;
        std::size_t read = 0;
        for (const auto& input : preset.name.starts_with(family) ? inputs : inputs.first(0)) {
            const auto lines = linesReadBy(reader, input.head());
            read +=
                lines > 0 && (!twoLines || hasClockFirst(input) == (preset.name == clockFirstName))
                ? lines
                : 0;
        }
        if (read > maximum) {
            maximum = read;
            best = preset;
        }
    }
    return best;
}

} // namespace

MappingRule nodeNameRule()
{
    return {
        R"(\b(?:(?i:raft|node|server|peer|leader|follower|candidate|replica|me)[ :=#_\[(-]{0,2}|S)(?<node>\d{1,3})\b(?!\.\d|:\d\d:\d\d(?!:)))"};
}

std::vector<MappingRule> rolePhrases()
{
    auto all = raftPhrases();
    all.resize(phrasesOfRoles);
    return all;
}

std::vector<MappingRule> speculativePhrases(const std::string& node)
{
    const std::string own = "\\b(?<![a-z,] S\\d )(?i)(?<!not )(?<!try )(?<!n't )(?<!to )(?<!will "
                            ")(?<!if )(?<!should )(?<!can )"
                            "(?<!may )(?<!no longer )";
    const std::string role =
        R"([ _:'"(\[]*(?:the |a |new |state[ _]?)*(?<role>leader|candidate|follower))"
        R"((?![a-z']|\W{1,3}(?:false|true|election|id\b)))";
    std::vector<MappingRule> all{
        {own
         + R"(\b(?:bec[ao]m(?:es?|ing)|be|i am(?: now)?|i'm(?: now)?|new (?:role|state)|)"
           R"((?:chang|turn|switch|transition|transform|convert|promot|mov|upgrad)\w*)"
           R"((?: \w+){0,3} ?(?:(?:in)?to|-+>|=+>|→)))"
         + role},
        {R"((?i)(?:follower|candidate|leader)\W{0,3}(?:-+>|=+>|→|to)\W{0,2})" + role},
        // A transition away from leader counts as a step-down, whatever the new role is called.
        {own + R"(transition\w* to (?!leader)\w+(?:\(.*?\))? from leader(?=\(|\W*$))",
         {{"role", "follower"}}},
        {own
             + R"(\b(?:(?:w[io]ns?|winning) (?:the |an )?(?:elect|vote\b|leader)|)"
               R"(election won\b(?! by|\W{1,3}false)))",
         {{"role", "leader"}}},
        {own + R"(\b(?<!leader )(?<!no one )(?:is|was|got|been) elected\b(?! by))",
         {{"role", "leader"}}},
        {R"((?i)(?:^|[\d\]:] )leader\W{0,2}\d+\W{1,3}(?:s )?term\b)", {{"role", "leader"}}},
        {R"((?i)^(?=.*term).*\bis[_ ]?leader(?: is |\W{1,3})true)", {{"role", "leader"}}},
        {own + R"(\b(?<timedOut>start|begin|initiat)\w* (?:an? |the |new |leader )*(?:election|vote) for (?:new )?term\W{1,2}(?<term>\d+))",
         {{"role", "candidate"}}},
        {"(?<![不未没])(?:成为|变为|变成|转为|转换为|当选)[了为新的 ]*(?i:leader|领导|主)",
         {{"role", "leader"}}},
        {"(?<![不未没])(?:成为|变为|变成|转为|转换为)[了新的 "
         "]*(?i:candidate|候选)|(?:发起|开始)选举",
         {{"role", "candidate"}}},
        {"(?<![不未没])(?:成为|变为|变成|转为|转换为|变回)[了新的 ]*(?i:follower|跟随|追随)",
         {{"role", "follower"}}},
    };
    if (!node.empty()) { // These phrases refer to the writer only if they directly follow its name.
        all.push_back({"^(?>.*?" + node
                       + R"()(?i)\W{0,4}(?:(?:is|was|has been|got|gets)(?: now)? )?)"
                         R"((?:now|elected(?: as)?|selected as|to))"
                       + role + R"((?!\W{0,3}[a-z]{0,6}(?<!t)(?<!term)\W?\d))"});
    }
    return all;
}

std::vector<MappingRule> primaryPhrases()
{
    const MeaningAssignment leads{"role", "leader"};
    const MeaningAssignment follows{"role", "follower"};
    return {
        {ownClause(roleChangeVerbs, primaryRoles, true), {leads}},
        {fmt::format(
             R"((?i)(?:\bnew_?(?:state|role)\W{{1,3}}|\b(?:state|role)\W{{1,3}}(?:{0}) ?-+> ?))"
             R"((?:{1})\b(?![-.])|\b(?:(?:{1}) mode enabled|(?:i am|i'm) the new (?:{1})\b))",
             replicaRoles, primaryRoles),
         {leads}},
        {ownClause(
             R"(no longer|(?:stepp(?:ed|ing) down|demot(?:ed|ing)(?: self| myself)?) (?:from|as)|)"
             R"(relinquish(?:ed|ing)|lost|leaving|left|transition(?:ed|ing)?(?: to \w+)? from)",
             primaryRoles, false),
         {follows}},
    };
}

MappingRule replicaPhrase()
{
    return {fmt::format(R"({}|\bnew_?(?:state|role)\W{{1,3}}(?:{})\b|)"
                        R"(\b(?:replica|slave) ?of \S+ enabled\b)",
                        ownClause(roleChangeVerbs, replicaRoles, false), replicaRoles),
            {{"role", "follower"}}};
}

void addGoTests(Mapping& mapping)
{
    mapping.run = R"(^(?<name>Test(?: \(.*\))?: .*?) *\.\.\. *$)";
    mapping.end = R"(^(?: +\.\.\. Passed|--- FAIL))";
    mapping.ignored = {R"(^(?:PASS$|FAIL\b|ok\s|exit status \d|=== RUN |--- PASS))"};
}

void fitToGoTests(Mapping& mapping, const InputFile& input)
{
    addGoTests(mapping);
    mapping.oneClock = true;
    if (hasLineLike(input, R"(^0\d{5,6} )")) {
        mapping.unit = unitByTester(input, studentsUnit);
    }
    if (!mapping.rules.empty() || mapping.lines.front().contains("(?<node>")) {
        std::ranges::move(raftPhrases(), std::back_inserter(mapping.rules));
        mapping.nodePrefix = mapping.nodePrefix.empty() ? "S" : mapping.nodePrefix;
    }
}

std::string prefixOfNodes(const std::vector<std::string>& nodes)
{
    const auto prefixOf = [](const std::string& node) {
        return node.substr(0, node.find_last_not_of("0123456789") + 1);
    };
    const bool shared = std::ranges::all_of(nodes, [&](const std::string& node) {
        return prefixOf(node) != node && prefixOf(node) == prefixOf(nodes.front());
    });
    return shared && !nodes.empty() ? prefixOf(nodes.front()) : "";
}

std::vector<Mapping> presets()
{
    const std::string clock(shivizClockLine);
    const std::string date =
        R"((?<time>\d+[-/]\d+[-/]\d+[ T]\d+:\d\d:\d\d(?:[.,]\d+)?(?: [AP]M)?))";
    const std::string timed = R"(^(?:(?<time>\d{12,}) |(?=(?:\S+ )?\[?)" + date + "))?";
    auto tlc = shivizPreset(
        "ShiViz, from TLC",
        R"x(^State \d+: <(?<text>\w+).*\n/\\ Host = "?(?<node>\w[^\s"]*)"?\n/\\ Clock = "(?<clock>.*)")x");
    tlc.ignored = {R"(^/\\ \w+ =)"};
    std::vector all{
        studentsPreset(),
        goLogPreset(),
        shivizPreset(clockFirstName, R"(^(?:(?<time>\d{12,}) )?)" + clock + R"(\n(?<text>.*))"),
        shivizPreset(clockLastName, timed + R"((?<text>.*)\n)" + clock),
        shivizPreset(
            "ShiViz, one line",
            R"(^(?:\[(?<topic>[A-Z]+)\] )?(?:\[?)" + date
                + R"(\]? )?(?:\[\S+\] )*?(?:\[\S*/)?(?<node>[^\s/\[\]]+)\]? (?<clock>\{ ?"[^{}]+\d ?\}) (?<text>\S.*))"),
        std::move(tlc),
    };
    std::ranges::transform(systemMappings(), std::back_inserter(all), &SystemMapping::mapping);
    return all;
}

std::optional<Mapping> presetFor(std::span<const InputFile> inputs)
{
    if (auto system = systemMappingFor(inputs)) {
        return system;
    }
    const auto best = bestPreset(inputs, {});
    return best ? std::optional(fittedTo(*best, inputs)) : std::nullopt;
}

std::optional<Mapping> presetNamed(std::string_view name, std::span<const InputFile> inputs)
{
    if (name == "shiviz") {
        return bestPreset(inputs, shivizName).value_or(presets()[2]);
    }
    if (name == "6.824" || name == "go") {
        auto mapping = fittedTo(name == "go" ? goLogPreset() : studentsPreset(), inputs);
        inferColumns(mapping, inputs);
        return mapping;
    }
    const auto systems = systemMappings();
    const auto system = std::ranges::find(systems, name, &SystemMapping::id);
    if (system == systems.end()) {
        return std::nullopt;
    }
    const auto fitted = systemMappingFor(inputs);
    return fitted && fitted->name == system->mapping.name ? *fitted : system->mapping;
}

std::string titleOf(const Mapping& mapping)
{
    for (const auto& system : systemMappings()) {
        if (mapping.name == system.mapping.name) {
            return "a log of " + mapping.name;
        }
    }
    return mapping.name == studentsName        ? "a log of MIT's 6.824"
        : mapping.name == goLogName            ? "a log of Go's package log"
        : mapping.name.starts_with(shivizName) ? "a ShiViz log"
        : mapping.fields.empty()               ? "a text log"
                                               : "a log of JSON lines";
}

} // namespace lightcone::real::logs
