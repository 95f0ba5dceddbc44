#pragma once

#include "engine/explain/incidents/incident.h"
#include "engine/search/experiment/summary_text.h"
#include "engine/session/replay/run_prefix.h"

/// "What would have helped?": a search for the settings that reduce the impact of an incident.
namespace lightcone::search::experiment {

/// The number of seeds, after the run's own seed, that select the finalists. Later ("fresh") seeds
/// confirm the finalists.
constexpr std::size_t screeningSeeds = 3;

/// The metrics that show the cost of a setting in a run without faults.
inline constexpr std::array costMeasures{
    analysis::metrics::Measure::WaitP50, analysis::metrics::Measure::WaitP99,
    analysis::metrics::Measure::FailedShare, analysis::metrics::Measure::MessagesPerOperation};

/// A candidate mitigation: one value of one setting, or the unchanged settings as the baseline.
struct Mitigation
{
    /// A more severe problem that the mitigation introduces.
    enum class Drawback : std::uint8_t { None, BrokenChecks, LostWrites, StaleReads, Unserved };

    Variable variable{};
    std::string value{};
    std::string scenario{}; ///< the rerun's scenario, with the run's own seed
    explain::incidents::Impact impact{}; ///< the impact in the run of `scenario`
    Drawback drawback = Drawback::None;

    double meanImpact = 0; ///< the mean over the fresh seeds
    std::size_t wins = 0; ///< the number of fresh seeds with less impact than the baseline
    std::size_t losses = 0;
    bool isConfirmed = false; ///< true if the sign test on the fresh seeds confirms the gain

    /// The values of costMeasures, averaged over the run's own seed and the screening seeds.
    std::array<std::optional<double>, costMeasures.size()> costs{};
};

struct MitigationResults
{
    explain::incidents::ImpactMetric impactMetric = explain::incidents::ImpactMetric::Errors;
    /// The incident's range, or only its beginning if the incident is long.
    explain::incidents::ImpactRange range{};
    bool isShortened = false;
    bool isDone = false;

    Mitigation baseline{};
    /// Confirmed mitigations first, then by how much they reduce the impact.
    std::vector<Mitigation> ranked{};
    std::vector<Mitigation> rejected{}; ///< mitigations that reduce the impact, but have a drawback
    std::size_t freshSeeds = 0;

    std::vector<Variable> tried{}; ///< the settings that changed the run
    std::size_t withoutEffect = 0; ///< the number of settings that did not change the run
    std::vector<Variable> untried{}; ///< the settings for which no value gave a repeatable run
    std::vector<std::string> leftOut{}; ///< the omitted acts, which target single messages

    [[nodiscard]] const Mitigation* winner() const
    {
        return !ranked.empty() && ranked.front().isConfirmed ? &ranked.front() : nullptr;
    }
};

/// Searches for mitigations on all CPUs; the result does not depend on their number. Every thread
/// calls Progress::cancelled. `grown` is called with each intermediate result, on the calling
/// thread.
Result<MitigationResults>
findMitigations(const session::RunPrefix&, const explain::incidents::Incident&, const Progress&,
                const std::function<void(const MitigationResults&)>& grown);

struct MitigationsText
{
    struct Row
    {
        std::string label{}; ///< the setting, its new value and its old value
        std::string meaning{}; ///< explains the setting
        std::string caveat{};
        std::vector<std::string> cells{};
    };
    std::string conclusion{};
    std::string impactHeading{}; ///< the heading above the first columns
    std::string costHeading{}; ///< the heading above the columns of costMeasures
    std::vector<std::string> columns{};
    std::vector<Row> rows{}; ///< the baseline, followed by MitigationResults::ranked
    std::vector<std::string> remarks{};
};

MitigationsText mitigationsText(const MitigationResults&, const TextTranslator&);

} // namespace lightcone::search::experiment
