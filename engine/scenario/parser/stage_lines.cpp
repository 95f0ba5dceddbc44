#include "engine/scenario/parser/stage_lines.h"

#include "engine/faults/actions/word_reader.h"
#include "engine/scenario/parser/suggestion.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::scenario::parser {
namespace {

constexpr std::size_t maxStageLines = 1000;

struct DrawPart
{
    std::string_view word;
    std::optional<SourceText> DrawLine::* member;
};

constexpr std::array drawParts{
    DrawPart{"value", &DrawLine::value}, DrawPart{"events", &DrawLine::events},
    DrawPart{"since", &DrawLine::since}, DrawPart{"of", &DrawLine::of},
    DrawPart{"needs", &DrawLine::needs}, DrawPart{"when", &DrawLine::when},
    DrawPart{"good", &DrawLine::good},   DrawPart{"bad", &DrawLine::bad},
    DrawPart{"key", &DrawLine::key},     DrawPart{"as", &DrawLine::name}};

/// Reads the next word, and strips the quotes or parentheses around it.
SourceText bareWord(WordReader& words, std::string_view expected)
{
    const auto where = words.sourcePosition();
    const auto word = words.take(expected);
    if (word.starts_with('"')) {
        return {words.unquoted(word, where), {{0, {where.line, where.column + 1}}}};
    }
    const auto& bounds = words.logicalLine().words[words.wordIndex() - 1];
    const std::size_t skipped =
        word.size() > 2 && word.front() == '(' && word.back() == ')' ? 1 : 0;
    return words.logicalLine().part(bounds.begin + skipped, bounds.end - skipped);
}

SourceText quotedText(WordReader& words, std::string_view expected)
{
    const auto where = words.sourcePosition();
    SourceText text{words.readQuotedText(expected), {{0, {where.line, where.column + 1}}}};
    TextTemplate::parse(text);
    return text;
}

/// Reads the remaining words of the line. If `first` is not empty, at least one word is required,
/// and `first` describes that word in the error.
std::vector<SourceText> remainingWords(WordReader& words, std::string_view first = {})
{
    std::vector<SourceText> all;
    while (!words.atEnd() || (all.empty() && !first.empty())) {
        all.push_back(bareWord(words, first));
    }
    return all;
}

/// Reads the next word, and returns its index in `known`. Throws if the word is unknown.
std::size_t takeOneOf(WordReader& words, const std::vector<std::string>& known,
                      const std::string& what)
{
    const auto word = bareWord(words, what);
    const auto found = std::ranges::find(known, word.text);
    if (found == known.end()) {
        words.throwError("'" + word.text.substr(0, 40) + "' is not " + what + ": "
                             + suggestion(word.text, known),
                         word.position());
    }
    return static_cast<std::size_t>(found - known.begin());
}

RenameLine readRename(WordReader& words)
{
    takeOneOf(words, {"node", "role", "message", "field", "word"}, "something to rename");
    words.seek(words.wordIndex() - 1);
    RenameLine line;
    line.kind = bareWord(words, {});
    line.name = bareWord(words, "the current name");
    if (!words.atEnd()) {
        line.text = quotedText(words, "the new name");
    }
    words.expectEnd();
    return line;
}

void checkDrawParts(const DrawLine& line, const WordReader& words)
{
    using render::GaugeKind;
    const auto sources = std::ranges::count(
        std::array{line.value.has_value(), line.events.has_value(), line.since.has_value()}, true);
    if (sources > 1) {
        words.throwError("expected only one of 'value', 'events' and 'since'",
                         line.text.position());
    }
    if ((line.kind == GaugeKind::Tally || line.kind == GaugeKind::Bar)
        && (sources == 0 || !line.of)) {
        words.throwError("a tally or a bar needs 'of', and one of 'value', 'events' and 'since'",
                         words.sourcePosition());
    }
}

DrawLine readDraw(WordReader& words)
{
    DrawLine line;
    line.kind = static_cast<render::GaugeKind>(
        takeOneOf(words, {"value", "tally", "bar", "mark", "group"}, "something to draw"));
    line.text = quotedText(words, "a string");
    std::vector<std::string> known;
    known.reserve(drawParts.size() + 1);
    for (const auto& part : drawParts) {
        known.emplace_back(part.word);
    }
    known.emplace_back("on");
    while (!words.atEnd()) {
        const auto where = words.sourcePosition();
        const auto index = takeOneOf(words, known, "a part of 'draw'");
        const bool isOn = index == drawParts.size();
        if (isOn ? line.on.has_value() : (line.*drawParts.at(index).member).has_value()) {
            words.throwError("'" + known[index] + "' appears twice in this line", where);
        }
        if (isOn) {
            line.on = words.readNodeReference();
        } else {
            line.*drawParts.at(index).member =
                bareWord(words, "a word, or an expression in parentheses");
        }
    }
    checkDrawParts(line, words);
    return line;
}

bool isLessonText(const Line& line)
{
    return std::holds_alternative<Say>(line.statement)
        || std::holds_alternative<Ask>(line.statement);
}

} // namespace

bool isStageVerb(std::string_view word)
{
    return word == "stage" || word == "show" || word == "hide" || word == "rename" || word == "draw"
        || word == "erase";
}

StageLine readStageLine(WordReader& words)
{
    StageLine line{words.sourcePosition()};
    const auto verb = words.take("a statement");
    if (verb == "stage") {
        line.statement =
            PicturesLine{remainingWords(words, "nodes, board, timeline or everything")};
    } else if (verb == "rename") {
        line.statement = readRename(words);
    } else if (verb == "draw") {
        line.statement = readDraw(words);
    } else if (verb == "erase") {
        line.statement = EraseLine{remainingWords(words)};
    } else {
        line.statement = VisibilityLine{
            verb == "show",
            remainingWords(words, "what to show or hide, such as messages or roles")};
    }
    return line;
}

StageLines assignMoments(std::vector<StageLine> lines, const std::vector<Line>& others)
{
    if (lines.size() > maxStageLines) {
        throw failAt(lines[maxStageLines].position, "expected at most 1,000 stage lines");
    }
    const auto takesTime = [](const Line& line) {
        const auto* expect = std::get_if<Expect>(&line.statement);
        return expect == nullptr || expect->kind == Expect::Kind::Eventually;
    };
    std::size_t texts = 0;
    auto next = others.begin();
    for (auto& line : lines) {
        line.followsStageLine = next == others.end() || next->position.line > line.position.line;
        for (; next != others.end() && next->position.line < line.position.line; ++next) {
            texts += isLessonText(*next) ? 1 : 0;
        }
        const auto below = std::find_if(next, others.end(), takesTime);
        const bool withText = below != others.end() && isLessonText(*below);
        line.moment = texts == 0 ? 0 : 2 * texts + (withText ? 2 : 1);
    }
    return {std::move(lines),
            static_cast<std::size_t>(std::ranges::count_if(others, isLessonText))};
}

TextTemplate TextTemplate::parse(const SourceText& source)
{
    const auto& text = source.text;
    TextTemplate split;
    for (std::size_t at = 0; at < text.size();) {
        const auto open = std::min(text.find('{', at), text.size());
        split.pattern.append(text, at, open - at);
        if (open == text.size()) {
            break;
        }
        const auto close = text.find('}', open);
        if (close == std::string::npos) {
            throw failAt(source.positionAt(open), "expected a '}' for this '{'");
        }
        split.pattern += "{}";
        split.values.push_back(
            {text.substr(open + 1, close - open - 1), {{0, source.positionAt(open + 1)}}});
        at = close + 1;
    }
    return split;
}

} // namespace lightcone::scenario::parser
