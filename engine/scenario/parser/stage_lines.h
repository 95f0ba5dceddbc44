#pragma once

#include "engine/faults/actions/word_reader.h"
#include "engine/render/drawing/gauge.h"
#include "engine/scenario/parser/scenario.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

/// The lines with which a lesson says what its pictures show. They hold the text as it was written;
/// stageStepsOf() looks up its names.
namespace lightcone::scenario::parser {

using faults::actions::WordReader;

/// stage nodes board=keys
struct PicturesLine
{
    std::vector<SourceText> arguments;
};

/// hide messages Vote; show timers
struct VisibilityLine
{
    bool shown = false;
    std::vector<SourceText> arguments;
};

/// rename role leader "answers"
struct RenameLine
{
    SourceText kind;
    SourceText name;
    std::optional<SourceText> text{}; ///< nothing: its own name again
};

/// draw tally "{value} votes" value (size(votes)) of 5 on candidate
struct DrawLine
{
    render::GaugeKind kind = render::GaugeKind::Value;
    SourceText text{};
    std::optional<NodeReference> on{};
    /// Expressions and queries, without their parentheses.
    std::optional<SourceText> value{}, events{}, since{}, of{}, needs{}, when{}, good{}, bad{};
    std::optional<SourceText> key{}, name{};
};

struct EraseLine
{
    std::vector<SourceText> names; ///< empty: all
};

struct StageLine
{
    SourcePosition position{};
    std::variant<PicturesLine, VisibilityLine, RenameLine, DrawLine, EraseLine> statement{};
    /// When it takes effect: 0 from the start, 2n with the nth text, 2n + 1 after it.
    std::size_t moment = 0;
    bool followsStageLine = false; ///< no other kind of line stands between them
};

struct StageLines
{
    std::vector<StageLine> lines{};
    std::size_t texts = 0; ///< how many the lesson has
};

bool isStageVerb(std::string_view word);

/// Reads a line that begins with such a verb. Errors are thrown, as by the reader.
StageLine readStageLine(WordReader&);

/// Finds the moment of each line from its place among the scenario's other lines.
StageLines assignMoments(std::vector<StageLine>, const std::vector<Line>&);

/// A text with values: "x = {store.x}".
struct TextTemplate
{
    std::string pattern{}; ///< "x = {}"
    std::vector<SourceText> values{};

    /// Throws an error if a brace is not closed.
    static TextTemplate parse(const SourceText&);
};

} // namespace lightcone::scenario::parser
