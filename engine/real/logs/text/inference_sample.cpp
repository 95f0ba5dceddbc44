#include "engine/real/logs/text/inference_sample.h"

#include "engine/core/ascii.h"
#include "engine/real/logs/input/json_line.h"
#include "engine/real/logs/text/reported_win_detector.h"
#include "engine/real/logs/text/run_boundary_finder.h"
#include "engine/real/logs/text/text_log.h"

#include <algorithm>
#include <map>

namespace lightcone::real::logs {
namespace {

constexpr std::size_t linesOfBeginnings = 3'000;
constexpr std::size_t inputsWithBeginnings = 8;
constexpr std::size_t bytesOfInferredLine = 400;
constexpr std::size_t linesOfPhrase = 8;
constexpr std::size_t linesOfKeyword = 200;

} // namespace

std::string phraseOf(std::string_view text)
{
    std::string phrase;
    for (text = text.substr(0, bytesOfInferredLine); !text.empty();) {
        const auto end = std::ranges::find_if(
            text, [](char letter) { return (letter & 0x80) == 0 && !ascii::isAlnum(letter); });
        const std::string_view word(text.begin(), end);
        if (word.find_first_of("0123456789") == word.npos) {
            phrase += word;
        }
        text.remove_prefix(std::min(word.size() + 1, text.size()));
    }
    return phrase;
}

namespace {

/// Picks the lines about elections. Each keyword has its own budget, so that a flood of lines such
/// as "duplicate primary key …" cannot displace the only election.
class ElectionLinePicker
{
public:
    /// Appends the picked lines of the text to `picked`.
    void pick(std::string_view text, std::string& picked)
    {
        LineIterator lines(text);
        std::string_view previous;
        for (TextLine line; lines.next(line);) {
            if (!accepts(line.text)) {
                previous = line.whole;
                continue;
            }
            for (const auto each : {std::exchange(previous, {}), line.whole}) {
                picked.append(each.substr(0, limits::lineBytes)).append(each.empty() ? "" : "\n");
            }
        }
    }

private:
    struct KeywordLines
    {
        std::size_t count = 0;
        std::map<std::string, std::size_t> byPhrase{};
    };

    bool accepts(std::string_view text)
    {
        if (!m_keyword.search(text)) {
            return false;
        }
        auto& lines = m_lines[inLowerCase(m_keyword.group(0U))];
        if (lines.count >= linesOfKeyword || ++lines.byPhrase[phraseOf(text)] > linesOfPhrase) {
            return false;
        }
        ++lines.count;
        return true;
    }

    /// The last three alternatives are Chinese for "leader", "elect" and "become". They are written
    /// as bytes, because a byte search is faster than a UTF-8 search.
    Pattern m_keyword =
        Pattern::compile(
            R"((?i)leader|(?<!s)elect|candidate|follower|primary|master|secondary|vote|appendentr|)"
            R"(heartbeat|step(?:s|ped|ping)? down|(?<=\d)[(\[|:](?-i:[FCL])\b|)"
            R"(\xe9\xa2\x86\xe5\xaf\xbc|\xe9\x80\x89|\xe6\x88\x90\xe4\xb8\xba)",
            Pattern::Anchors::Text)
            .value();
    std::map<std::string, KeywordLines> m_lines;
};

std::string_view firstLinesOf(std::string_view text, std::size_t count)
{
    LineIterator lines(text);
    for (TextLine line; count > 0 && lines.next(line); --count) { }
    return text.substr(0, lines.offset());
}

InferenceLine inferenceLineOf(const ParsedLine& parsed, bool isJson, std::string& room)
{
    const auto whole = isJson ? compactJson(parsed.searched, room) : parsed.searched;
    const auto line = whole.substr(0, bytesOfInferredLine);
    const auto role = parsed[MeaningSlot::Role];
    const auto textAt = isJson ? 0 : line.find(parsed[MeaningSlot::Text].substr(0, 40));
    return {.line = std::string(line),
            .textAt = textAt == line.npos ? 0 : textAt,
            .writer = std::string(parsed[MeaningSlot::Node]),
            .hasNode = parsed.has(MeaningSlot::Node),
            .role = role.empty() ? '\0' : ascii::toLower(role.front()),
            .term = std::string(parsed[MeaningSlot::Term])};
}

} // namespace

std::string electionLinesOf(const InputFile& input)
{
    std::string lines;
    ElectionLinePicker().pick(input.binary ? "" : std::string_view(input.text), lines);
    return lines;
}

InferenceSample::InferenceSample(std::span<const InputFile> inputs)
{
    const auto nodes = nodesOfFiles(inputs);
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        if (!inputs[i].binary) {
            m_excerpts.push_back({&inputs[i], nodes[i]});
        }
    }
    // Sort by name, so that the order of the inputs does not change the inferred mapping.
    std::ranges::stable_sort(
        m_excerpts, {}, [](const Excerpt& each) { return std::string_view(each.input->name); });
    const auto withBeginnings = std::min(m_excerpts.size(), inputsWithBeginnings);
    ElectionLinePicker picker;
    for (auto& each : std::span(m_excerpts).first(withBeginnings)) {
        each.beginning = firstLinesOf(each.input->text, linesOfBeginnings / withBeginnings);
        picker.pick(each.beginning, each.elections);
        each.lateFrom = each.elections.size();
    }
    for (auto& each : m_excerpts) {
        picker.pick(std::string_view(each.input->text).substr(each.beginning.size()),
                    each.elections);
    }
}

bool InferenceSample::hasLateLines() const
{
    return std::ranges::any_of(
        m_excerpts, [](const Excerpt& each) { return each.lateFrom < each.elections.size(); });
}

std::vector<InferenceLine> InferenceSample::parse(const Mapping& mapping, Selection selection,
                                                  std::vector<std::string>* unread,
                                                  bool separatesRuns) const
{
    using Kind = ParsedLine::Kind;
    std::vector<InferenceLine> all;
    auto reader = LineReader::compile(mapping);
    if (!reader) {
        return all;
    }
    std::string room;
    ReportedWinDetector reportedWins;
    const auto add = [&](const Excerpt& excerpt, std::string_view text, bool isLate) {
        std::optional<RunBoundaryFinder> appended;
        if (separatesRuns && !isLate) {
            appended.emplace(mapping, LineReader::compile(mapping).value());
        }
        std::size_t run = isLate && !all.empty() ? all.back().run : 0;
        LineIterator lines(text);
        auto from = lines;
        for (ParsedLine parsed; reader->read(lines, parsed); from = lines) {
            run += parsed.kind == Kind::Begins || parsed.kind == Kind::Ends ? 1 : 0;
            if (parsed.kind == Kind::NotUnderstood && unread != nullptr) {
                unread->emplace_back(parsed.line.text.substr(0, bytesOfInferredLine));
            }
            if (parsed.kind != Kind::Event) {
                continue;
            }
            if (appended
                && appended->boundaryBefore(parsed, from) != RunBoundaryFinder::Boundary::None) {
                ++run;
            }
            auto& line = all.emplace_back(inferenceLineOf(parsed, !mapping.fields.empty(), room));
            const auto source = parsed.line.source;
            const auto origin = source.empty() ? std::string_view(excerpt.node) : source;
            line.isHearsay =
                !reportedWins.otherWinner(parsed, line.hasNode ? parsed[MeaningSlot::Node] : origin)
                     .empty();
            line.writer = line.hasNode ? line.writer : excerpt.input->name + std::string(source);
            line.run = run;
            line.isLate = isLate;
        }
    };
    for (const auto& each : m_excerpts) {
        add(each, selection == Selection::Beginnings ? each.beginning : each.elections, false);
    }
    for (const auto& each : m_excerpts) {
        if (selection == Selection::Beginnings) {
            add(each, std::string_view(each.elections).substr(each.lateFrom), true);
        }
    }
    return all;
}

} // namespace lightcone::real::logs
