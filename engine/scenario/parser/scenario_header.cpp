#include "engine/scenario/parser/scenario_header.h"

#include "engine/faults/actions/logical_line.h"
#include "engine/scenario/parser/suggestion.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <iterator>
#include <optional>
#include <set>

namespace lightcone::scenario::parser {
namespace {

constexpr std::size_t deeperIndent = 2; ///< the minimum extra indentation of a part, in spaces

constexpr std::array<std::string_view, 5> openingKeys{"learned", "try", "task", "control",
                                                      "topics"};

/// Parses a line of the form "key: text". The key is empty if the line has no colon.
HeaderEntry entryIn(const CommentLine& line)
{
    const auto colon = line.text.find(':');
    if (colon == std::string::npos) {
        return {};
    }
    const auto text = std::min(line.text.find_first_not_of(' ', colon + 1), line.text.size());
    return {line.text.substr(0, colon), line.text.substr(text), {}, line.number, line.number};
}

void addLine(std::string& text, std::string_view more)
{
    text += text.empty() || more.empty() ? "" : " ";
    text += more;
}

/// Returns true for the keys of parts that hardly ever begin a line of prose.
bool isDistinctPart(std::string_view word)
{
    constexpr std::array<std::string_view, 6> words{"goal",   "hint",   "solution",
                                                    "button", "slider", "switch"};
    return std::ranges::contains(words, word);
}

/// Sorts the lines below the title into the summary, the entries and their parts.
class EntryReader
{
public:
    explicit EntryReader(const std::vector<CommentLine>& lines)
    {
        for (std::size_t i = 1; i < lines.size(); ++i) {
            const auto& line = lines[i];
            auto entry = entryIn(line);
            if (std::ranges::contains(openingKeys, entry.key)) {
                entries.push_back(std::move(entry));
                m_indent = line.indent;
            } else if (!m_indent || line.indent < *m_indent + deeperIndent) {
                noteStrayLine(entry, i + 1 < lines.size() ? entryIn(lines[i + 1]).key : "");
                m_indent.reset();
                addLine(summary, line.text);
            } else {
                addToEntry(line, std::move(entry));
            }
        }
    }

    std::string summary;
    std::vector<HeaderEntry> entries;
    std::vector<ExerciseDiagnostic> typos;

private:
    /// Reports a summary line that was probably meant as an entry, or as a part of the entry above
    /// it.
    void noteStrayLine(const HeaderEntry& line, const std::string& keyBelow)
    {
        const std::vector<std::string> offers{"try", "task", "control"};
        const auto* meant = closestMatch(line.key, offers);
        if (m_indent && std::ranges::contains(partsOfEntry(entries.back().key), line.key)) {
            typos.push_back({line.line,
                             fmt::format("expected '{}:' to be indented two spaces more than '{}:'",
                                         line.key, entries.back().key)});
        } else if (meant != nullptr && std::ranges::contains(partsOfEntry(*meant), keyBelow)) {
            typos.push_back(
                {line.line,
                 fmt::format("unknown lesson entry '{}'; did you mean '{}'?", line.key, *meant)});
        }
    }

    /// Returns true if a line "word: …" begins a part, possibly with a misspelt key. This is a
    /// heuristic, because a wrapped sentence can look the same.
    [[nodiscard]] bool beginsPart(const CommentLine& line, const std::string& key) const
    {
        const auto& open = entries.back();
        const auto known = partsOfEntry(open.key);
        const bool isKnown = std::ranges::contains(known, key);
        if (known.empty() || key.empty() || key.find_first_of(" \"") != std::string::npos) {
            return false;
        }
        if (isKnown && (open.key != "task" || isDistinctPart(key))) {
            return true;
        }
        if (open.parts.empty()) {
            const auto* meant = closestMatch(key, known);
            const bool isOver = open.key == "control" || open.text.ends_with('.');
            return meant != nullptr && (isOver || isDistinctPart(*meant));
        }
        return line.indent <= m_partIndent || (isKnown && open.parts.back().key != "hint");
    }

    void addToEntry(const CommentLine& line, HeaderEntry entry)
    {
        auto& open = entries.back();
        if (beginsPart(line, entry.key)) {
            m_partIndent = open.parts.empty() ? line.indent : m_partIndent;
            open.parts.push_back(std::move(entry));
            return;
        }
        const auto word = line.text.substr(0, line.text.find(' '));
        if (!open.parts.empty() && line.indent <= m_partIndent && isDistinctPart(word)
            && std::ranges::contains(partsOfEntry(open.key), word)) {
            typos.push_back({line.number, fmt::format("expected a colon after '{}'", word)});
        }
        auto& continued = open.parts.empty() ? open : open.parts.back();
        addLine(continued.text, line.text);
        continued.lastLine = line.number;
    }

    std::optional<std::size_t> m_indent; ///< the indentation of the open entry, if there is one
    std::size_t m_partIndent = 0; ///< the indentation of the open entry's first part
};

/// Returns the entries in all comments, including those in the title line and after the header
/// block.
std::vector<HeaderEntry> entriesAnywhere(std::vector<CommentLine> lines,
                                         const std::vector<CommentLine>& later)
{
    lines.insert(lines.begin(), CommentLine());
    lines.insert(lines.end(), later.begin(), later.end());
    return EntryReader(lines).entries;
}

/// Reports the entries and parts that are ignored because they are in the title line or after the
/// header block. Prose can also begin with "try:" or "control:", so such an entry is reported only
/// if it has a part.
std::vector<ExerciseDiagnostic> misplacedOffers(const std::vector<CommentLine>& lines,
                                                const std::vector<CommentLine>& later)
{
    const auto title = lines.empty() ? 0 : lines.front().number;
    const auto end = lines.empty() ? 0 : lines.back().number;
    std::vector<ExerciseDiagnostic> diagnostics;
    for (const auto& entry : entriesAnywhere(lines, later)) {
        const auto known = partsOfEntry(entry.key);
        const auto part = std::ranges::find_if(entry.parts, [&](const HeaderEntry& each) {
            return (each.line > end || entry.line == title)
                && std::ranges::contains(known, each.key);
        });
        if (part == entry.parts.end() && (entry.key != "task" || entry.line <= end)) {
            continue;
        }
        const auto& stray = entry.line > end || entry.line == title ? entry : *part;
        diagnostics.push_back(
            {stray.line,
             fmt::format("this '{}:' is ignored: expected it below the title, above "
                         "the first blank line and the cluster line",
                         stray.key)});
    }
    return diagnostics;
}

} // namespace

ScenarioHeader parseHeader(const std::vector<CommentLine>& lines,
                           const std::vector<CommentLine>& later)
{
    EntryReader read(lines);
    ScenarioHeader opening;
    opening.title = lines.empty() ? std::string() : lines.front().text;
    opening.summary = std::move(read.summary);
    for (const auto& entry : read.entries) {
        if (entry.key == "learned" || entry.key == "try") {
            (entry.key == "try" ? opening.toTry : opening.learned).push_back(entry.text);
        } else if (entry.key == "topics") {
            std::ranges::move(splitOutsideQuotes(entry.text, ';'),
                              std::back_inserter(opening.topics));
        }
    }
    opening.exercises = parseExercises(read.entries);
    auto& typos = opening.exercises.typos;
    std::ranges::move(read.typos, std::back_inserter(typos));
    std::ranges::move(misplacedOffers(lines, later), std::back_inserter(typos));
    std::ranges::stable_sort(typos, {}, &ExerciseDiagnostic::line);
    return opening;
}

std::string withoutSolutions(std::string_view text)
{
    const auto read = faults::actions::splitLogicalLines(text);
    const auto entries = read ? entriesAnywhere(read->headerComments, read->laterComments)
                              : std::vector<HeaderEntry>();
    std::set<std::size_t> gone;
    for (const auto& entry : entries) {
        const auto known = partsOfEntry(entry.key);
        for (const auto& part : entry.parts) {
            // Also remove a misspelt or misplaced solution, because it would reveal the answer too.
            const auto* meant = closestMatch(part.key, known);
            for (auto line = part.line;
                 meant != nullptr && *meant == "solution" && line <= part.lastLine; ++line) {
                gone.insert(line);
            }
        }
    }
    std::string kept;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const auto length = std::min(text.find('\n'), text.size() - 1) + 1;
        kept += gone.contains(number) ? std::string_view() : text.substr(0, length);
        text.remove_prefix(length);
    }
    return kept;
}

} // namespace lightcone::scenario::parser
