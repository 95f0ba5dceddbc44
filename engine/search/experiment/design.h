#pragma once

#include "engine/scenario/parser/scenario.h"

#include <algorithm>

namespace lightcone::search::experiment {

using faults::actions::Setting;
using faults::actions::SourcePosition;

constexpr std::size_t maxVariations = 2;
constexpr std::size_t maxCases = 64;
constexpr std::size_t maxRuns = 1'000'000;

/// The place of what does not come from a file.
constexpr SourcePosition noLocation{0, 0};

struct Variation
{
    std::string key;
    std::vector<std::string> values;
    SourcePosition location = noLocation;
    std::string withoutPercent{}; ///< the first value that was written without the % of others
};

struct MeasureLine
{
    std::string name{};
    faults::actions::SourceText query{};
    bool takesMean = false;
    SourcePosition location = noLocation;
};

struct RunLine
{
    scenario::parser::Line line;
    std::optional<Setting> condition{}; ///< of an `if` line
    bool isProposed =
        false; ///< a fault for a run that had none; see ExperimentDesign::takesProposal
};

/// A figure from the literature.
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

/// An experiment as it is written. resources/manual/reference/experiments.md has its lines.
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
    Duration from{}; ///< nothing before it is measured
    std::vector<PublishedValue> published{};
    std::vector<Expectation> expectations{};
    std::vector<std::string> leftOut{}; ///< acts of the original run that no other run can have
    bool takesProposal = false;
    bool isDelayed = false; ///< its faults come 2 s later than in the original run
};

/// Any input is safe. Names are looked up by prepare().
Result<ExperimentDesign> parseDesign(std::string_view text, const std::string& file);

/// Reads one more line, such as "seeds 200". The error has no place.
Result<void> addLine(ExperimentDesign&, const std::string& line);

/// The text of its file.
std::string textOf(const ExperimentDesign&);

/// "75ms, 150ms", as a `vary` line reads them.
std::string valuesText(const std::vector<std::string>&);

/// Replaces or adds a setting.
void assignSetting(std::vector<Setting>&, const std::string& key, const std::string& value);

/// Empty if there is no such setting.
std::string valueOf(const std::vector<Setting>&, std::string_view key);

/// The act of a line if it has that form, otherwise nullptr.
template <class Form, class AnyLine>
auto* actAs(AnyLine& line)
{
    return std::get_if<Form>(std::get_if<faults::actions::Act>(&line.statement));
}

/// Whether an act ends a fault.
bool isRepairAct(const faults::actions::Act&);

inline bool isAtEvent(const scenario::parser::Line& line)
{
    return line.when && line.when->kind == scenario::parser::LineTiming::Kind::Event;
}

/// Whether the seeds begin at a `reseed` line, after a past that all runs share.
inline bool hasFork(const ExperimentDesign& design)
{
    return std::ranges::any_of(design.lines, [](const RunLine& each) {
        return actAs<faults::actions::Reseed>(each.line) != nullptr;
    });
}

/// The line of an experiment that only compares runs with and without it; otherwise nullptr.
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
