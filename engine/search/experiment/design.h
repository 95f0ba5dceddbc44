#pragma once

#include "engine/scenario/parser/scenario.h"

#include <algorithm>

namespace lightcone::search::experiment {

using faults::actions::Setting;
using faults::actions::SourcePosition;

constexpr std::size_t maxVariations = 2;
constexpr std::size_t maxCases = 64;
constexpr std::size_t maxRuns = 1'000'000;

/// The source position of an element that does not come from a file.
constexpr SourcePosition noLocation{0, 0};

struct Variation
{
    std::string key;
    std::vector<std::string> values;
    SourcePosition location = noLocation;
};

struct MeasureLine
{
    std::string name{};
    faults::actions::SourceText query{}; ///< or a bound, if the measure takes no query
    bool takesMean = false;
    SourcePosition location = noLocation;
};

struct RunLine
{
    scenario::parser::Line line;
    std::optional<Setting> condition{}; ///< the condition of an `if` line
    bool isProposed = false; ///< true for a fault added to a run that had none; see
                             ///< ExperimentDesign::takesProposal
};

/// A value from the literature.
struct PublishedValue
{
    std::string figure;
    std::string source;
    std::vector<Setting> with;
    SourcePosition location;
};

/// An `expect result` line.
struct Expectation
{
    std::string text;
    SourcePosition location;
    std::string statistic{}; ///< "median", "mean", "worst" or "better"
    std::string relation{}; ///< "<="
    std::string figure{};
    std::vector<Setting> with{};
    std::vector<Setting> than{};
};

/// A parsed experiment, before names are resolved. resources/manual/reference/experiments.md
/// describes its lines.
struct ExperimentDesign
{
    std::string file{};
    std::string title{};
    std::string summary{};
    scenario::parser::ClusterLine cluster{};
    std::vector<RunLine> lines{};
    std::vector<Variation> variations{};
    std::size_t seeds = 100;
    SourcePosition seedsLocation = noLocation;
    MeasureLine measure{};
    Duration from{}; ///< measuring starts at this time
    std::vector<PublishedValue> published{};
    std::vector<Expectation> expectations{};
    /// Acts of the original run that cannot be transferred to other runs.
    std::vector<std::string> leftOut{};
    std::vector<std::string> retiredSettings{}; ///< those that the file names, and that are ignored
    bool takesProposal = false;
    bool isDelayed = false; ///< true if the faults come 2 s later than in the original run
};

/// Parses an experiment. Any input is safe. Names are resolved later, by prepare().
Result<ExperimentDesign> parseDesign(std::string_view text, const std::string& file);

/// Parses one more line, such as "seeds 200", into the design. An error has no source position.
Result<void> addLine(ExperimentDesign&, const std::string& line);

/// Returns the design as the text of an experiment file.
std::string textOf(const ExperimentDesign&);

/// Formats values for a `vary` line: "75ms, 150ms".
std::string valuesText(const std::vector<std::string>&);

/// Replaces or adds a setting.
void assignSetting(std::vector<Setting>&, const std::string& key, const std::string& value);

/// Returns the setting's value, or an empty string if there is no such setting.
std::string valueOf(const std::vector<Setting>&, std::string_view key);

/// Returns the line's act if it has the type `Form`, otherwise nullptr.
template <class Form, class AnyLine>
auto* actAs(AnyLine& line)
{
    return std::get_if<Form>(std::get_if<faults::actions::Act>(&line.statement));
}

inline bool isAtEvent(const scenario::parser::Line& line)
{
    return line.when && line.when->kind == scenario::parser::LineTiming::Kind::Event;
}

/// Returns true if all runs share a common past, and the seeds take effect only at a `reseed` line.
inline bool hasFork(const ExperimentDesign& design)
{
    return std::ranges::any_of(design.lines, [](const RunLine& each) {
        return actAs<faults::actions::Reseed>(each.line) != nullptr;
    });
}

/// If the experiment only compares runs with and without one line, returns that line; otherwise
/// nullptr.
inline const RunLine* comparedLine(const ExperimentDesign& design)
{
    const auto line = std::ranges::find_if(design.lines, [](const RunLine& each) {
        return each.condition && each.condition->value == "with";
    });
    return line != design.lines.end() && design.variations.size() == 1
            && design.variations[0].values == std::vector<std::string>{"with", "without"}
        ? &*line
        : nullptr;
}

} // namespace lightcone::search::experiment
