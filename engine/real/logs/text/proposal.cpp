#include "engine/real/logs/import.h"
#include "engine/real/logs/input/lines.h"
#include "engine/real/logs/input/pattern.h"
#include "engine/real/logs/input/systemd.h"
#include "engine/real/logs/text/inference_sample.h"
#include "engine/real/logs/text/json_key_guesser.h"
#include "engine/real/logs/text/node_column.h"
#include "engine/real/logs/text/presets.h"
#include "engine/real/logs/text/text_log.h"

#include <algorithm>
#include <array>
#include <deque>
#include <fmt/format.h>
#include <set>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t linesForProposal = 600;
constexpr std::size_t maxColumns = 7;
constexpr std::size_t maxWordsBeforeTime = 3;

using LineTexts = std::vector<std::string_view>;

/// Returns the text after the build output and the banner that precede a program's log, as with
/// `cargo run`. Otherwise, the rising line numbers in compiler diagnostics could be mistaken for
/// timestamps.
std::string_view skipPreamble(std::string_view text)
{
    constexpr std::uint32_t longestDiagnostic = 60;
    auto ofBuild = Pattern::compile(
                       R"(^\s+\|\s*(?:$|[\^~])|^\s*--> \S+:\d|^\S+:\d+:\d+: (?:warning|note):|)"
                       R"(^\s+(?:Compiling|Finished|Running) |^\[ *\d+(?:%|/\d+)\] (?:Buil|Link))",
                       Pattern::Anchors::Text)
                       .value();
    LineIterator lines(text);
    std::size_t end = 0;
    std::uint32_t lastOfBuild = 0;
    for (TextLine line; lines.next(line) && line.number <= lastOfBuild + longestDiagnostic;) {
        if (ofBuild.search(line.text)) {
            end = lines.offset();
            lastOfBuild = line.number;
        } else if (auto rest = line.text; takeTimestamp(rest)) {
            break;
        }
    }
    return skipBanner(text.substr(end < text.size() ? end : 0));
}

/// Returns an equal number of first lines from each input, without stack traces and lines of
/// systemd. The views may point into `rooms`.
LineTexts linesToSample(std::span<const InputFile> inputs, std::deque<std::string>& rooms)
{
    LineTexts texts;
    for (const auto& input : inputs) {
        const auto end = texts.size() + std::max<std::size_t>(linesForProposal / inputs.size(), 1);
        LineIterator lines(input.binary ? ""
                                        : skipPreamble(input.text).substr(0, input.head().size()));
        for (TextLine line; texts.size() < end && lines.next(line);) {
            if (isSystemdLine(line) || line.exitCode) {
                continue;
            }
            const auto inner = stripWrappers(line, rooms.emplace_back()).text;
            if (auto rest = inner.substr(inner.starts_with('[') ? 1 : 0); takeTimestamp(rest)) {
                texts.push_back(inner.substr(0, 2000));
            } else if (!isContinuationLine(line.text)) {
                texts.push_back(line.text.substr(0, 2000));
            }
        }
    }
    return texts;
}

/// Returns true if the value is a source location, a thread name, a role or a term. Such columns
/// have few distinct values, like a node column.
bool namesNoNode(const std::string& value)
{
    constexpr std::array<std::string_view, 10> parts{
        ".go:",      "dispatcher-", "thread-",   "Thread-", "executor-",
        "EventLoop", "andidate",    "CANDIDATE", "Term",    "term-"};
    return std::ranges::any_of(parts, [&](auto part) { return value.find(part) != value.npos; });
}

/// Guesses the line format from left to right, column by column.
class LineFormatGuesser
{
public:
    LineFormatGuesser(LineTexts lines, bool needsNode)
        : m_lines(std::move(lines))
        , m_needsNode(needsNode)
    {
    }

    std::string form()
    {
        auto time = findTime();
        for (std::size_t column = 0; column < maxColumns; ++column) {
            // findTime() counts words, so the timestamp comes a column earlier if the node column
            // has two words.
            if (!time.second.empty() && column < time.first && !nodes.empty()
                && linesThatFit(time.second).size() * 2 > m_lines.size()) {
                time.first = column;
            }
            if (!time.second.empty() && column == time.first) {
                m_lines = linesThatFit(time.second);
                m_form += time.second;
            } else if (const auto before = m_form.size(); addColumn()) {
                // The number that seemed to be the time is a part of the node column, as in "node
                // 3".
                if (m_form.find(" (?<node>", before) != std::string::npos
                    && column + 1 == time.first) {
                    time = {};
                }
            } else {
                if (time.second.empty() || column > time.first) {
                    break;
                }
                m_form += "\\S+\\s+";
            }
        }
        return (m_lines.empty() ? "^" : m_form) + "(?<text>.*)";
    }

    std::vector<std::string> nodes;

private:
    /// Returns a pattern for the value and the separator after it: whitespace, optionally with one
    /// of "|:,-".
    static std::string column(std::string_view value)
    {
        return fmt::format(R"({}(?:\s*[|:,-]\s+|\s+))", value);
    }

    [[nodiscard]] LineTexts linesThatFit(const std::string& more) const
    {
        auto pattern = Pattern::compile(m_form + more, Pattern::Anchors::Text).value();
        LineTexts fitting;
        std::ranges::copy_if(m_lines, std::back_inserter(fitting),
                             [&](auto line) { return pattern.search(line); });
        return fitting;
    }

    /// Returns the patterns for a column with this value: plain, in three kinds of brackets, or as
    /// `key=value`.
    static std::array<std::string, 5> columnsOf(std::string_view value)
    {
        return {column(value), fmt::format(R"(\[ *{} *\]:?\s*)", value),
                column(fmt::format(R"(\({}\))", value)), column(fmt::format("<{}>", value)),
                column(fmt::format(R"(\w+="?{}"?)", value))};
    }

    /// Returns the number of words before the timestamp, and the timestamp's pattern. The pattern
    /// is empty if the lines have no timestamp.
    [[nodiscard]] std::pair<std::size_t, std::string> findTime() const
    {
        const std::string ofDay = R"(\d\d?:\d\d:\d\d(?:[.,]\d+)?)";
        const std::array times{
            R"(\d{4}[-/.]\d\d[-/.]\d\d[T _])" + ofDay + R"((?:Z| ?[-+]\d\d:?\d\d)?)",
            R"(\d\d?[-/. ]\w{1,3}[-/. ]\d{4}[ :])" + ofDay + R"((?: [AP]M| [-+]\d{4})?)",
            R"([A-Z][a-z]{2} +\d\d?,? (?:\d{4} )?)" + ofDay,
            ofDay,
            std::string(R"(\d+(?:\.\d+)?(?:ns|us|µs|ms|s)\b)"),
            std::string(R"(\d+(?:\.\d+)?)"),
        };
        const auto glog = column(R"((?<topic>[IWEF])(?<time>(?:\d\d)?\d{4} )" + ofDay + ")");
        if (linesThatFit(glog).size() * 2 > m_lines.size()) {
            return {0, glog};
        }
        // Exclude the number in "Node 1", which also rises from one file to the next.
        const std::string noName =
            R"((?!(?i)(?<=node |server |peer |replica |leader |follower |candidate |term )\d{1,3}[:,]?\s))";
        for (const auto& time : times) {
            std::string words;
            for (std::size_t before = 0; before <= maxWordsBeforeTime;
                 ++before, words += "\\S+\\s+") {
                for (const auto& each : columnsOf("(?<time>" + time + ")")) {
                    if (linesThatFit((words + noName).append(each)).size() * 2 > m_lines.size()
                        && mostlyRises(words + each)) {
                        return {before, each};
                    }
                }
            }
        }
        for (const auto& each : columnsOf("(?<time>" + times.front() + ")")) {
            if (standsAmongBanners(each)) {
                return {0, each};
            }
        }
        return {};
    }

    /// Returns true if the lines with this timestamp are the log, and all others seem to be banners
    /// or settings. In a short log, the other lines may be the majority.
    [[nodiscard]] bool standsAmongBanners(const std::string& stamp) const
    {
        const auto stamped = linesThatFit(stamp).size();
        return stamped >= 3 && stamped * 10 >= m_lines.size()
            && linesThatFit("(?!" + stamp + R"().*(?i:leader|candidate|follower|\bterm\b|vote))")
                   .empty();
    }

    /// Returns true if the column is a plausible time. A plain number must mostly rise, because
    /// other numbers go up and down, or rarely change.
    [[nodiscard]] bool mostlyRises(const std::string& more) const
    {
        auto pattern = Pattern::compile(m_form + more, Pattern::Anchors::Text).value();
        std::optional<Timestamp> before;
        std::size_t rises = 0;
        std::size_t falls = 0;
        for (const auto line : m_lines) {
            if (const auto stamp =
                    pattern.search(line) ? parseTimestamp(pattern.group("time")) : std::nullopt) {
                rises += before && stamp->time > before->time ? 1 : 0;
                falls += before && stamp->time < before->time ? 1 : 0;
                before = stamp;
            }
        }
        return before
            && (before->since != Timestamp::Origin::Anything
                || (rises > falls * 3 && rises * 20 > m_lines.size()));
    }

    /// Returns the pattern and the distinct values of the next column, if at least 70 % of the
    /// lines match `value` there.
    [[nodiscard]] std::pair<std::string, std::set<std::string>> find(std::string_view name,
                                                                     std::string_view value) const
    {
        const auto group =
            name.empty() ? fmt::format("(?:{})", value) : fmt::format("(?<{}>{})", name, value);
        for (const auto& each : columnsOf(group)) {
            auto pattern = Pattern::compile(m_form + each, Pattern::Anchors::Text).value();
            std::set<std::string> values;
            std::size_t fitting = 0;
            for (const auto line : m_lines) {
                if (pattern.search(line)) {
                    ++fitting;
                    values.emplace(pattern.group(name));
                }
            }
            if (fitting > 0 && fitting * 10 >= m_lines.size() * 7) {
                // A column after the timestamp can be optional, so that lines without it still
                // match.
                const bool optional = fitting < m_lines.size() && m_form.contains("(?<time>");
                return {optional ? "(?:" + each + ")?" : each, std::move(values)};
            }
        }
        return {};
    }

    /// Extends the node column's pattern for lines that put the node's name in another form, such
    /// as "[S0 | term=1]".
    [[nodiscard]] std::string withOtherForm(const std::string& usual) const
    {
        const auto prefix = prefixOfNodes(nodes);
        const bool isOptional = usual.ends_with(")?");
        const auto own = usual.substr(0, usual.size() - (isOptional ? 1 : 0));
        const auto both =
            fmt::format(R"((?:{}|(?=[\[({{<]? *(?<node>{}\d+)\b)))", own, Pattern::escape(prefix));
        return !prefix.empty() && linesThatFit(both).size() > linesThatFit(own).size()
            ? both + (isOptional ? "?" : "")
            : usual;
    }

    bool addColumn()
    {
        const bool hasTopic = m_form.contains("(?<topic>");
        const auto topic =
            find("topic", "[A-Z]{3,}\\d?|(?i:trace|debug|info|warn|warning|error|fatal)");
        if (!hasTopic && !topic.first.empty() && topic.second.size() <= 40) {
            m_form += topic.first;
            return true;
        }
        // A counter such as "term=3" has few values, like a node column, but belongs to the message
        // text.
        if (linesThatFit(R"((?i:\w*(?:term|epoch|ballot|view|round|index))=)").size() * 2
            > m_lines.size()) {
            return false;
        }
        // A number before a source location is a thread id.
        if (const auto thread = find("", R"(\d+ +[\w./@-]+\.[a-z]{1,4}:\d+\]?)").first;
            !thread.empty()) {
            m_form += thread;
            return true;
        }
        for (const auto* value :
             {R"([A-Za-z][\w.-]*\d)", R"([\w.]*:\d+|\d+(?:\.\d+){3})", R"([0-9a-f]{8,})",
              R"((?i:raft|node|server|peer|replica) (?<node>\d+))", bareNumberColumn}) {
            const bool hasGroup =
                std::string_view(value).find("(?<node>") != std::string_view::npos;
            auto node =
                m_needsNode ? find(hasGroup ? "" : "node", value) : decltype(find("", ""))();
            const bool isOther = std::ranges::any_of(node.second, namesNoNode);
            const bool isOnlyNode = node.second.size() == 1 && node.second.begin()->size() <= 4
                && node.second.begin()->starts_with('n');
            if (!node.first.empty() && !isOther
                && (hasGroup || isOnlyNode
                    || (node.second.size() > 1 && node.second.size() <= 100))) {
                nodes.assign(node.second.begin(), node.second.end());
                m_form += withOtherForm(node.first);
                m_needsNode = false;
                return true;
            }
        }
        // Skip a source location or a process id.
        const auto skipped = find("", R"([\w./-]+\.[a-z]{1,4}:\d+\]?|\d+)").first;
        m_form += skipped;
        return !skipped.empty();
    }

    LineTexts m_lines;
    bool m_needsNode;
    std::string m_form = "^";
};

std::optional<Mapping> proposeForJson(std::span<const InputFile> inputs, bool needsNode)
{
    JsonKeyGuesser keys;
    std::size_t objects = 0;
    std::size_t others = 0;
    for (const auto& input : inputs) {
        LineIterator lines(input.binary ? "" : skipPreamble(input.text));
        std::size_t left = std::max<std::size_t>(linesForProposal / inputs.size(), 1);
        for (TextLine line; left-- > 0 && lines.next(line);) {
            const bool isObject = keys.add(line.text);
            objects += isObject ? 1 : 0;
            const bool isOfSupervisor = isSystemdLine(line) || line.exitCode;
            others += isObject || isContinuationLine(line.text) || isOfSupervisor ? 0 : 1;
        }
    }
    if (objects == 0 || objects < others) {
        return std::nullopt;
    }
    // The keys for roles and terms may first occur in an election late in the log.
    for (const auto& input : inputs) {
        const auto elections = electionLinesOf(input);
        LineIterator lines(elections);
        for (TextLine line; lines.next(line);) {
            keys.add(line.text);
        }
    }
    Mapping mapping;
    mapping.fields = keys.allFields(needsNode);
    if (mapping.fields.empty()) {
        mapping.fields.push_back({"text", "msg"});
    }
    return mapping;
}

Mapping presetOrGuess(std::span<const InputFile> inputs)
{
    if (auto preset = presetFor(inputs)) {
        return std::move(*preset);
    }
    auto nodes = originsOf(inputs);
    const bool oneOrigin = nodes.empty();
    if (auto mapping = proposeForJson(inputs, oneOrigin)) {
        mapping->nodePrefix = prefixOfNodes(nodes);
        return std::move(*mapping);
    }
    std::deque<std::string> rooms;
    const auto lines = linesToSample(inputs, rooms);
    LineFormatGuesser guesser(lines, true);
    Mapping mapping;
    mapping.lines = {guesser.form()};
    const auto share = [&](const std::string& source) {
        auto pattern = Pattern::compile(source).value();
        return static_cast<double>(
                   std::ranges::count_if(lines, [&](auto line) { return pattern.search(line); }))
            / static_cast<double>(std::max<std::size_t>(lines.size(), 1));
    };
    Mapping tests;
    addGoTests(tests);
    const bool hasTests = share(tests.run) > 0; // with tests, each file may hold a whole cluster
    if (!hasTests && !guesser.nodes.empty() && isFalseNodeColumn(mapping.lines.front(), inputs)) {
        guesser = LineFormatGuesser(lines, false);
        mapping.lines = {guesser.form()};
    }
    if (oneOrigin && !mapping.lines.front().contains("(?<node>")
        && share(nodeNameRule().pattern) >= 0.3) {
        mapping.rules = {nodeNameRule()};
    }
    mapping.nodePrefix = prefixOfNodes(guesser.nodes.empty() ? nodes : guesser.nodes);
    mapping.oneClock = oneOrigin && !mapping.lines.front().contains("(?<time>");
    if (hasTests) {
        fitToGoTests(mapping, inputs.front());
    }
    return mapping;
}

} // namespace

Mapping proposeMapping(std::span<const InputFile> inputs)
{
    auto mapping = presetOrGuess(inputs);
    inferColumns(mapping, inputs);
    return mapping;
}

} // namespace lightcone::real::logs
