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

/// Stage lines control what a lesson's pictures show. These types hold the text as written;
/// stageStepsOf() resolves the names.
namespace lightcone::scenario::parser {

using faults::actions::WordReader;

/// A line such as `stage nodes board=keys`.
struct PicturesLine
{
    std::vector<SourceText> arguments;
};

/// A line such as `hide messages Vote` or `show timers`.
struct VisibilityLine
{
    bool shown = false;
    std::vector<SourceText> arguments;
};

/// A line such as `rename role leader "answers"`.
struct RenameLine
{
    SourceText kind;
    SourceText name;
    std::optional<SourceText> text{}; ///< nullopt restores the original name
};

/// A line such as `draw tally "{value} votes" value (size(votes)) of 5 on candidate`.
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
    std::vector<SourceText> names; ///< empty to erase all gauges
};

struct StageLine
{
    SourcePosition position{};
    std::variant<PicturesLine, VisibilityLine, RenameLine, DrawLine, EraseLine> statement{};
    /// When the line takes effect: 0 from the start, 2n with the nth text, 2n + 1 after the nth
    /// text.
    std::size_t moment = 0;
    bool followsStageLine = false; ///< true if the previous line is also a stage line
};

struct StageLines
{
    std::vector<StageLine> lines{};
    std::size_t texts = 0; ///< the number of texts in the lesson
};

bool isStageVerb(std::string_view word);

/// Parses a line that begins with a stage verb. Throws errors, as WordReader does.
StageLine readStageLine(WordReader&);

/// Sets StageLine::moment from each line's position among the scenario's other lines.
StageLines assignMoments(std::vector<StageLine>, const std::vector<Line>&);

/// A text with embedded expressions: "x = {store.x}".
struct TextTemplate
{
    std::string pattern{}; ///< "x = {}"
    std::vector<SourceText> values{};

    /// Throws an error if a brace is not closed.
    static TextTemplate parse(const SourceText&);
};

} // namespace lightcone::scenario::parser
