/// This file infers where the lines of an unknown Raft implementation have the node, the term and
/// the role.

#include "engine/real/logs/text/inference_sample.h"
#include "engine/real/logs/text/labels.h"
#include "engine/real/logs/text/leader_evidence.h"
#include "engine/real/logs/text/line_event_writer.h"
#include "engine/real/logs/text/presets.h"
#include "engine/real/logs/text/text_log.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t maxInferredNodes = 16;
constexpr std::size_t minLinesOfRun = 20;

constexpr std::string_view roleWord = "(?i:follower|candidate|leader)";

/// Returns the pattern with its named groups turned into non-capturing groups.
std::string withoutNames(std::string pattern)
{
    for (auto at = pattern.find("(?<"); at != pattern.npos; at = pattern.find("(?<", at + 1)) {
        if (pattern[at + 3] != '!' && pattern[at + 3] != '=') {
            pattern.replace(at, pattern.find('>', at) + 1 - at, "(?:");
        }
    }
    return pattern;
}

class ColumnInference
{
public:
    ColumnInference(Mapping& mapping, std::span<const InputFile> inputs,
                    const InferenceSample& sample, InferenceSample::Selection selection)
        : m_mapping(mapping)
        , m_inputs(inputs)
        , m_sample(sample)
        , m_selection(selection)
        , m_lines(sample.parse(mapping, selection, &m_unread))
    {
    }

    static constexpr int partsOfWin = 3;

    /// Returns how many of the three parts of a win (role, term and node) the mapping reads in the
    /// best line that shows a leader.
    [[nodiscard]] int partsOfBestWin() const
    {
        int best = 0;
        for (const auto& each : m_sample.parse(m_mapping, m_selection)) {
            if (each.role == 'l') {
                best = std::max(
                    best, 1 + (each.term.empty() ? 0 : 1) + (each.hasNode || m_hasOrigins ? 1 : 0));
            }
        }
        return best;
    }

    void infer()
    {
        if (m_lines.empty() || !mentionsLeadership()) {
            return;
        }
        std::vector<std::string_view> texts;
        for (const auto& each : m_lines) {
            texts.push_back(std::string_view(each.line).substr(each.textAt));
        }
        m_labels = labelsIn(texts);
        inferNode();
        inferGroup();
        // A test's output mixes several nodes. If the lines do not identify their node, inferred
        // roles and terms would all be attributed to one node.
        if (share([](const InferenceLine& each) { return each.hasNode; }) < 0.3 && !m_hasOrigins
            && m_lines.back().run > 0) {
            inferEvidence();
            return;
        }
        const auto before = m_mapping.rules.size();
        inferRoles();
        inferTerm();
        if (mixesNodes()
            || (sharedTerms().first > 0 && !inferRuns() && !hasAppendedRuns()
                && contradictsItself())) {
            m_mapping.rules.resize(before);
            std::erase_if(m_mapping.fields,
                          [](const MeaningAssignment& each) { return each.isGuess; });
        } else {
            inferEvidence();
        }
    }

private:
    /// The value that a pattern's group captures in each line. `share` is the fraction of lines
    /// with a value, and `offset` is the value's mean position in the line.
    struct Column
    {
        std::string pattern{};
        std::vector<std::string_view> values{};
        double share = 0;
        double offset = 0;
    };

    template <class Test>
    [[nodiscard]] double share(Test test) const
    {
        return static_cast<double>(std::ranges::count_if(m_lines, test))
            / static_cast<double>(std::max<std::size_t>(m_lines.size(), 1));
    }

    [[nodiscard]] std::size_t count(const std::string& source, bool withoutRole = false) const
    {
        auto pattern = Pattern::compile(source, Pattern::Anchors::Text);
        return static_cast<std::size_t>(
            std::ranges::count_if(m_lines, [&](const InferenceLine& each) {
                return pattern && (!withoutRole || each.role == 0) && pattern->search(each.line);
            }));
    }

    /// Returns true if the pattern matches any line, including lines that fit no line format.
    [[nodiscard]] bool occurs(const std::string& source) const
    {
        auto pattern = Pattern::compile(source, Pattern::Anchors::Text);
        const auto matches = [&](const std::string& line) { return pattern->search(line); };
        return pattern
            && (std::ranges::any_of(m_lines, matches, &InferenceLine::line)
                || std::ranges::any_of(m_unread, matches));
    }

    [[nodiscard]] bool mentionsLeadership() const
    {
        return (occurs(
                    R"((?i:leader|elected|start\w* (?:an? |new )*election|append\W?entr|request\W?vote)|领导|\d[(\[|:]L\b)")
                && occurs(R"((?i)term|\bT:?\d|elect|vote|candidate|任期|选举)"))
            || changesPrimary();
    }

    [[nodiscard]] bool changesPrimary() const
    {
        return std::ranges::any_of(
            primaryPhrases(), [this](const MappingRule& each) { return occurs(each.pattern); });
    }

    [[nodiscard]] Column columnOf(std::string source, std::string_view group) const
    {
        Column column{std::move(source), std::vector<std::string_view>(m_lines.size())};
        auto pattern = Pattern::compile(column.pattern, Pattern::Anchors::Text);
        double found = 0;
        for (std::size_t i = 0; pattern && i < m_lines.size(); ++i) {
            if (pattern->search(m_lines[i].line) && !pattern->group(group).empty()) {
                column.values[i] = pattern->group(group);
                column.offset +=
                    static_cast<double>(column.values[i].data() - m_lines[i].line.data());
                ++found;
            }
        }
        column.offset /= std::max(found, 1.0);
        column.share = found / static_cast<double>(m_lines.size());
        return column;
    }

    void add(MappingRule rule, bool isFirst = false)
    {
        rule.isGuess = true;
        auto& rules = m_mapping.rules;
        rules.insert(isFirst ? rules.begin() : rules.end(), std::move(rule));
    }

    [[nodiscard]] bool hasKey(std::string_view meaning) const
    {
        return std::ranges::contains(m_mapping.fields, meaning, &MeaningAssignment::meaning);
    }

    void readAgain() { m_lines = m_sample.parse(m_mapping, m_selection); }

    /// Returns true if the column could name nodes: it has few distinct values, and they recur.
    static bool namesNodes(const Column& column, bool mayBeOne = false)
    {
        std::set<std::string_view> distinct;
        std::size_t changes = 0;
        std::size_t found = 0;
        std::string_view last;
        for (const auto value : column.values) {
            if (!value.empty()) {
                distinct.insert(value);
                changes += std::exchange(last, value) != value ? 1 : 0;
                ++found;
            }
        }
        if (distinct.size() == 1) {
            return mayBeOne && column.share >= 0.5;
        }
        return column.share >= 0.3 && distinct.size() <= maxInferredNodes
            && (changes > distinct.size() || found < maxInferredNodes);
    }

    /// Returns true if the column's values are interleaved, as the lines of concurrent nodes are.
    /// The values of a counter, such as a term, follow each other instead.
    [[nodiscard]] bool valuesOverlap(const Column& column) const
    {
        std::map<std::size_t, std::map<std::string_view, std::pair<std::size_t, std::size_t>>> runs;
        std::size_t found = 0;
        for (std::size_t i = 0; i < m_lines.size(); ++i) {
            if (const auto value = column.values[i]; !value.empty()) {
                ++found;
                runs[m_lines[i].run].try_emplace(value, found, found).first->second.second = found;
            }
        }
        std::size_t spanned = 0;
        std::size_t maximum = 0;
        for (const auto& [run, spans] : runs) {
            auto [begin, end] = spans.begin()->second;
            for (const auto& [value, span] : spans) {
                spanned += span.second + 1 - span.first;
                begin = std::min(begin, span.first);
                end = std::max(end, span.second);
            }
            maximum += (end + 1 - begin) * spans.size();
        }
        return found < 2 * maxInferredNodes || spanned * 4 > maximum;
    }

    /// Returns true if a column of five-digit numbers is a log index or a message id rather than a
    /// node's port. Nodes run the same code, so ports are assumed only if two values occur with the
    /// same wording.
    [[nodiscard]] bool isSerialNumber(const Column& column) const
    {
        constexpr std::size_t digitsOfPort = 5;
        std::map<std::string, std::string_view> writers;
        for (std::size_t i = 0; i < m_lines.size(); ++i) {
            const auto value = column.values[i];
            if (!value.empty()
                && (value.size() < digitsOfPort
                    || writers.try_emplace(phraseOf(m_lines[i].line), value).first->second
                        != value)) {
                return false;
            }
        }
        return true;
    }

    [[nodiscard]] std::vector<Column> nodeColumns() const
    {
        const auto number = R"((?<node>\d{1,5})(?!\.?\d))" + std::string(beginsNoStamp);
        std::vector<std::string> patterns{
            nodeNameRule().pattern, fmt::format(R"(\b{}\W{{1,4}}{})", roleWord, number),
            R"((?:^|\d\]? |[A-Z]{4} |\.go:\d+: )(?<node>\d{1,2})(?=[ :,\]])(?!:\d))"};
        for (const auto& label : m_labels) {
            if (label.kind == NumberLabel::Kind::Anything) {
                patterns.push_back(label.pattern + number);
            }
        }
        // Require the column in lines about Raft. The number of a worker or a client is missing
        // from those lines.
        const auto ofRaft =
            columnOf("(?i)(?<word>leader|candidate|follower|term|vote|request|append)", "word");
        const auto isOfRaft = [&](const Column& column) {
            double both = 0;
            for (std::size_t i = 0; i < m_lines.size(); ++i) {
                both += !ofRaft.values[i].empty() && !column.values[i].empty() ? 1 : 0;
            }
            return both * 10 >= ofRaft.share * static_cast<double>(m_lines.size());
        };
        std::vector<Column> columns;
        for (const auto& pattern : patterns) {
            const bool isNamed = &pattern == patterns.data();
            if (auto column = columnOf(pattern, "node"); namesNodes(column, isNamed)
                && (isNamed
                    || (isOfRaft(column) && valuesOverlap(column) && !isSerialNumber(column)))) {
                columns.push_back(std::move(column));
            }
        }
        return columns;
    }

    /// Infers the column that names the writer. A line names its writer before any other node, so
    /// the leftmost frequent column is chosen.
    void inferNode()
    {
        m_hasOrigins = !m_mapping.oneClock && !originsOf(m_inputs).empty();
        const auto known = share([](const InferenceLine& each) { return each.hasNode; });
        const auto sentence = std::ranges::find(m_mapping.rules, nodeNameRule());
        if (known > 0.3 && sentence == m_mapping.rules.end()) { // the format has a node
            m_node = nodeOfForm();
            return;
        }
        const auto columns = m_hasOrigins ? std::vector<Column>() : nodeColumns();
        const auto maximum = std::ranges::max_element(columns, {}, &Column::share);
        const Column* best = nullptr;
        for (const auto& each : columns) {
            const bool isFirst = best == nullptr || each.offset < best->offset - 1;
            best = each.share >= 0.75 * maximum->share && isFirst ? &each : best;
        }
        if (best == nullptr) {
            if (sentence != m_mapping.rules.end() && known > 0 && known < 0.3) {
                // If few lines name a node, exclude phrases such as "a vote from server 2", where
                // the node is not the writer.
                sentence->pattern.insert(0, "(?<!from |to |for )");
                readAgain();
            }
            return;
        }
        m_node = withoutNames(best->pattern);
        if (sentence == m_mapping.rules.end() || best->pattern != sentence->pattern) {
            std::erase(m_mapping.rules, nodeNameRule());
            add({best->pattern}, true);
            readAgain();
            inferOtherNode(R"((?:^|:\d\d |\.\d{3,6} )(?<node>\d{1,2}) [a-z])");
        }
        inferOtherNode(R"(\b(?i:id|me)\W{1,3}(?<node>\d{1,2})\b)");
    }

    /// Adds `pattern` as a second way to find the writer, for lines that lack the node column. The
    /// pattern must agree with the column, and find only known nodes.
    void inferOtherNode(std::string pattern)
    {
        const auto column = columnOf(std::move(pattern), "node");
        std::set<std::string_view> known;
        std::set<std::string_view> added;
        for (std::size_t i = 0; i < m_lines.size(); ++i) {
            const auto value = column.values[i];
            if (m_lines[i].hasNode && !value.empty() && value != m_lines[i].writer) {
                return;
            }
            if (m_lines[i].hasNode) {
                known.insert(m_lines[i].writer);
            } else if (!value.empty()) {
                added.insert(value);
            }
        }
        if (!added.empty()
            && std::includes(known.begin(), known.end(), added.begin(), added.end())) {
            add({column.pattern});
            readAgain();
        }
    }

    /// Returns a pattern for the node names that the line format reads, including the prefix before
    /// the number. For example, "n1" gives `\bn\d+`.
    [[nodiscard]] std::string nodeOfForm() const
    {
        const auto line = std::ranges::find_if(m_lines, &InferenceLine::hasNode);
        const auto letters =
            line->writer.substr(0, line->writer.find_last_not_of("0123456789") + 1);
        return !letters.empty() && letters != line->writer
            ? "\\b" + Pattern::escape(letters) + "\\d+"
            : withoutNames(nodeNameRule().pattern);
    }

    void inferGroup()
    {
        for (const auto& label : m_labels) {
            if (label.kind != NumberLabel::Kind::Group || !m_mapping.groups.empty()) {
                continue;
            }
            auto column =
                columnOf(fmt::format(R"({}(?<{}>\d+))", label.pattern, groupMeaning), groupMeaning);
            if (column.share >= 0.5 && namesNodes(column)) {
                m_mapping.groups = groupMeaning;
                add({std::move(column.pattern)});
            }
        }
    }

    /// Returns the number of lines that belong to the first tests. Later tests are less reliable,
    /// because nodes of earlier tests may still write there.
    [[nodiscard]] std::size_t earlyLines() const
    {
        constexpr std::size_t minimum = 80;
        auto end = std::min(minimum, m_lines.size());
        while (end < m_lines.size() && m_lines[end].run == m_lines[end - 1].run
               && !m_lines[end].isLate) {
            ++end;
        }
        return end;
    }

    /// Returns true if the column plausibly holds the writer's role. A change from leader directly
    /// to candidate suggests a stale column. A node that regains the lead within a few lines
    /// suggests that the word refers to other nodes.
    [[nodiscard]] bool namesRoles(const Column& column) const
    {
        std::map<std::pair<std::size_t, std::string>, char> roles;
        std::map<std::pair<std::size_t, std::string>, std::size_t> ledLast;
        std::set<char> seen;
        std::size_t changes = 0;
        std::size_t wrong = 0;
        for (std::size_t i = 0, end = earlyLines(); i < end; ++i) {
            const auto& line = m_lines[i];
            const auto read = column.values[i].empty()
                ? '\0'
                : static_cast<char>(column.values[i].front() | 0x20);
            const auto role = line.role != 0 ? line.role : read;
            auto& last = roles[{line.run, line.writer}];
            if (role != 0 && role != last) {
                ++changes;
                wrong += last == 'l' && role == 'c' ? 1 : 0;
                const auto led = ledLast.find({line.run, line.writer});
                wrong += last == 'f' && role == 'l' && led != ledLast.end()
                        && i < led->second + minLinesOfRun
                    ? 1
                    : 0;
                last = role;
            }
            if (role == 'l') {
                ledLast[{line.run, line.writer}] = i;
            }
            seen.insert(read);
        }
        return column.share >= 0.25 && seen.contains('l')
            && (seen.contains('f') || seen.contains('c')) && wrong * 20 <= changes;
    }

    void inferRoleColumn()
    {
        const auto word = fmt::format(R"((?<role>{})(?![A-Za-z]))", roleWord);
        const std::string letter = R"((?<role>[FCL])(?![A-Za-z0-9]))";
        const auto first = "^(?>.*?" + m_node + ")";
        const std::string term = R"((?:(?i:t|term)?\W{0,3}\d+\W{1,4})?)";
        const std::string key = R"((?:(?i:state|role|status)\W{1,3})?)";
        std::vector<std::string> patterns{R"((?i:state|role|status)\W{1,3})" + word};
        if (!m_node.empty()) {
            patterns.insert(patterns.begin(),
                            {first + R"(\W{1,4})" + term + key + word,
                             fmt::format(R"(^(?:(?!{0}).)*?(?<![a-z] )\b(?={1}){2})", m_node,
                                         R"(\w+\W{1,4}\d|\w+\W{1,4})" + m_node, word),
                             first + R"([^\w ]{1,2})" + term + letter});
        }
        for (const auto& pattern : patterns) {
            if (!namesRoles(columnOf(pattern, "role"))) {
                continue;
            }
            if (!pattern.ends_with(letter)) {
                return add({pattern});
            }
            for (const std::string role : {"Follower", "Candidate", "Leader"}) {
                add({pattern.substr(0, pattern.size() - letter.size()) + role.front()
                         + "(?![A-Za-z0-9])",
                     {{"role", role}}});
            }
            return;
        }
    }

    void inferRoles()
    {
        auto phrases = rolePhrases();
        std::ranges::move(speculativePhrases(m_node), std::back_inserter(phrases));
        if (changesPrimary()) {
            std::ranges::move(primaryPhrases(), std::back_inserter(phrases));
            phrases.push_back(replicaPhrase());
        }
        for (auto& phrase : phrases) {
            if (!std::ranges::contains(m_mapping.rules, phrase)
                && count(phrase.pattern, true) > 0) {
                add(std::move(phrase));
                readAgain();
            }
        }
        m_phrases = m_mapping.rules;
        if (!hasKey("role")
            && share([](const InferenceLine& each) { return each.role != 0; }) < 0.4) {
            inferRoleColumn();
        }
        if (m_mapping.rules.size() > m_phrases.size()) {
            readAgain();
        }
    }

    /// Returns true if the column plausibly holds the writer's term. A term hardly ever decreases.
    /// Unless the column has a key such as `term=`, its value must also often stay the same from
    /// line to line.
    [[nodiscard]] bool namesTerms(const Column& column) const
    {
        std::map<std::pair<std::size_t, std::string>, std::uint64_t> terms;
        std::size_t pairs = 0;
        std::size_t falls = 0;
        std::size_t rises = 0;
        for (std::size_t i = 0, end = earlyLines(); i < end; ++i) {
            const auto value = column.values[i];
            std::uint64_t term = 0;
            if (std::from_chars(value.data(), value.data() + value.size(), term).ec
                == std::errc()) {
                const auto [last, isNew] =
                    terms.try_emplace({m_lines[i].run, m_lines[i].writer}, term);
                pairs += isNew ? 0 : 1;
                falls += term < last->second ? 1 : 0;
                rises += term > std::exchange(last->second, term) ? 1 : 0;
            }
        }
        const auto isKey = [&](std::string_view sign) {
            return column.pattern.contains("(?i:term)" + Pattern::escape(sign));
        };
        return column.share >= 0.05 && pairs > 1 && falls * 30 <= pairs
            && (rises * 10 <= pairs * 7 || isKey("=") || isKey("\""));
    }

    void inferTermColumn()
    {
        const auto number = R"((?<term>\d{1,6})(?![\d.]))" + std::string(beginsNoStamp);
        std::vector<std::string> patterns;
        if (!m_node.empty()) {
            const auto first = "^(?>.*?" + m_node + ")";
            const auto role = fmt::format(R"((?:(?:{}|[FCL])\W{{1,4}})?)", roleWord);
            patterns = {first + R"(\W{0,4})" + role + R"((?:T|[Tt]erm|at|@)[^\w-]{0,3})" + number,
                        fmt::format(R"(^(?:(?!{}).)*?\bT:?{}\W{{1,3}}{})", m_node, number, m_node),
                        first + R"([^\w ]{1,2})" + role + number};
        }
        for (const auto& label : m_labels) {
            if (label.kind == NumberLabel::Kind::Term) {
                patterns.push_back(label.pattern + number);
            }
        }
        // The patterns are sorted by reliability, so a later pattern wins only if it matches more
        // than twice as many lines.
        Column best;
        for (const auto& pattern : patterns) {
            if (auto column = columnOf(pattern, "term");
                column.share > 2 * best.share && namesTerms(column)) {
                best = std::move(column);
            }
        }
        if (!best.pattern.empty()) {
            add({best.pattern});
            readAgain();
        }
    }

    void inferTerm()
    {
        if (!hasKey("term")
            && share([](const InferenceLine& each) { return !each.term.empty(); }) < 0.5) {
            inferTermColumn();
        }
        // In the line in which a node becomes leader, accept a term at any position.
        for (const auto& phrase : m_phrases) {
            const bool isOfRole = phrase.pattern.contains("(?<role>")
                || std::ranges::contains(phrase.sets, MeaningAssignment{"role", "leader"});
            // The phrase's lookbehind assertions are slow, so try them only at word boundaries.
            const auto* start = phrase.pattern.starts_with("(?<![a-z,]") ? R"(\b)" : "";
            const auto column = columnOf(
                !isOfRole
                    ? std::string("^$")
                    : fmt::format(
                          R"(^(?=.*?{}(?:{})).*?(?:(?<![A-Za-z_])(?:c?T|(?i:(?:my|cur(?:rent)?|rf\.current)?_?term))|任期)(?:\W{{0,3}}| is |为)(?<term>\d++){})",
                          start, withoutNames(phrase.pattern), beginsNoStamp),
                "term");
            for (std::size_t i = 0; i < m_lines.size(); ++i) {
                if (m_lines[i].role == 'l' && m_lines[i].term.empty()
                    && !column.values[i].empty()) {
                    add({column.pattern});
                    readAgain();
                    break;
                }
            }
        }
    }

    /// If no winner states its term, adds phrases that reveal the leaders indirectly, such as
    /// "heartbeat from 2, term 5".
    void inferEvidence()
    {
        const bool hasWins = std::ranges::any_of(m_lines, [this](const InferenceLine& each) {
            return each.role == 'l' && !each.term.empty() && (each.hasNode || m_hasOrigins);
        });
        for (auto& phrase : hasWins ? std::vector<MappingRule>() : indirectPhrases()) {
            if (occurs(phrase.pattern)) {
                add(std::move(phrase));
            }
        }
    }

    /// Tries to split the file into runs wherever its first line occurs again. Returns true if the
    /// split resolves the conflicts between leaders, and is therefore kept.
    bool inferRuns()
    {
        const auto first = m_lines.front().line.substr(m_lines.front().textAt);
        if (!m_mapping.run.empty() || first.empty()) {
            return false;
        }
        const auto beginning = Pattern::escape(first) + "$";
        const auto runs = count(beginning);
        if (runs < 2 || (runs * minLinesOfRun > m_lines.size() && !contradictsItself())) {
            return false;
        }
        const bool wasAbsurd = contradictsItself();
        m_mapping.run = beginning;
        readAgain();
        if (m_lines.empty() || (wasAbsurd ? contradictsItself() : sharedTerms().first > 0)) {
            m_mapping.run.clear();
            readAgain();
        }
        return !m_mapping.run.empty();
    }

    /// Returns true if the contradictions disappear once the lines are split into appended runs, as
    /// the import will split them.
    bool hasAppendedRuns()
    {
        if (m_inputs.size() == 1 && !m_lines.empty() && m_lines.back().run == 0) {
            m_lines = m_sample.parse(m_mapping, m_selection, nullptr, true);
        }
        return !m_lines.empty() && m_lines.back().run > 0 && !contradictsItself();
    }

    /// Returns true if lines without a node must come from several nodes. One node does not become
    /// a candidate for the same term twice in a row, and does not win two elections in a row.
    [[nodiscard]] bool mixesNodes() const
    {
        constexpr std::size_t end = 20;
        const auto isRepeated = [this](const InferenceLine& one, const InferenceLine& next) {
            const bool isOnce = one.term.empty()
                ? one.role == 'l' && !m_hasOrigins && one.line.find("lection") != one.line.npos
                : one.role == 'c';
            return !one.hasNode && isOnce && next.role == one.role && one.term == next.term
                && one.writer == next.writer && one.line.size() > end
                && next.line.ends_with(one.line.substr(one.line.size() - end));
        };
        // isRepeated() compares the ends of lines, which are often equal in unrelated JSON lines.
        // So skip the test for JSON if files or prefixes tell the nodes apart.
        return m_node.empty() && (m_mapping.fields.empty() || !m_hasOrigins)
            && std::ranges::adjacent_find(m_lines, isRepeated) != m_lines.end();
    }

    /// Returns the number of terms with several leaders, and the number of terms with any leader.
    [[nodiscard]] std::pair<std::size_t, std::size_t> sharedTerms() const
    {
        std::map<std::pair<std::size_t, std::string>, std::set<std::string>> leaders;
        for (const auto& each : std::span(m_lines).first(earlyLines())) {
            if (each.role == 'l' && !each.term.empty() && !each.isHearsay) {
                leaders[{each.run, each.term}].insert(each.writer);
            }
        }
        const auto shared =
            std::ranges::count_if(leaders, [](const auto& each) { return each.second.size() > 1; });
        return {m_mapping.groups.empty() ? static_cast<std::size_t>(shared) : 0, leaders.size()};
    }

    /// Returns true if at least half of the terms have several leaders. Not even a buggy Raft does
    /// that, so the lines must have been misread.
    [[nodiscard]] bool contradictsItself() const
    {
        const auto [shared, all] = sharedTerms();
        return shared >= 3 && 2 * shared >= all;
    }

    Mapping& m_mapping;
    std::span<const InputFile> m_inputs;
    const InferenceSample& m_sample;
    InferenceSample::Selection m_selection;
    std::vector<std::string> m_unread; ///< the lines that fit no line format
    std::vector<InferenceLine> m_lines;
    std::vector<NumberLabel> m_labels;
    std::vector<MappingRule> m_phrases; ///< the rules before a role column was added
    std::string m_node; ///< a pattern without groups for the writer's name; may be empty
    bool m_hasOrigins = false; ///< true if files or prefixes tell the nodes apart
};

} // namespace

void inferColumns(Mapping& mapping, std::span<const InputFile> inputs)
{
    const bool hasClocks = std::ranges::any_of(
        mapping.lines, [](const std::string& form) { return form.contains("(?<clock>"); });
    if (hasClocks || !mapping.epoch.empty()) {
        return;
    }
    const InferenceSample sample(inputs);
    auto alternative = mapping;
    ColumnInference usual(mapping, inputs, sample, InferenceSample::Selection::Beginnings);
    usual.infer();
    const auto parts = sample.hasLateLines() ? usual.partsOfBestWin() : ColumnInference::partsOfWin;
    if (parts == ColumnInference::partsOfWin) {
        return;
    }
    // Infer again from the election lines alone. Among the routine lines at the start of a log, the
    // columns of a late election are too rare to be found.
    ColumnInference late(alternative, inputs, sample, InferenceSample::Selection::Elections);
    late.infer();
    if (late.partsOfBestWin() > parts) {
        mapping = alternative;
    }
}

} // namespace lightcone::real::logs
