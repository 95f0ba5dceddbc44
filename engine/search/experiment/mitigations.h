#pragma once

#include "engine/explain/incidents/incident.h"
#include "engine/search/experiment/standard_faults.h"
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
    enum class Drawback : std::uint8_t {
        None,
        BrokenChecks,
        LostWrites,
        StaleReads,
        Unserved,
        Outweighed
    };

    Variable variable{};
    std::string value{};
    std::string scenario{}; ///< the rerun's scenario, with the run's own seed
    RunScores scores{}; ///< of the run of `scenario`
    std::vector<ScoredMetric> worseInRun{}; ///< the metrics that are worse in that run
    Drawback drawback = Drawback::None;
    std::vector<WeakenedGuarantee> weakened{};
    std::vector<SideEffect> sideEffects{}; ///< at most one for each standard fault, worst first
    std::vector<StandardFault> untestedFaults{}; ///< the standard faults that could not be run

    /// The metric with the largest gain. It is chosen before the fresh seeds, which test it.
    ScoredMetric target = ScoredMetric::Errors;
    double meanBefore = 0; ///< the baseline's mean of `target` over the fresh seeds
    double meanAfter = 0;
    std::size_t wins = 0; ///< the number of fresh seeds in which `target` is better
    std::size_t losses = 0;
    bool isConfirmed = false; ///< true if the sign test on the fresh seeds confirms the gain

    /// The values of costMeasures, averaged over the run's own seed and the screening seeds.
    std::array<std::optional<double>, costMeasures.size()> costs{};

    /// Returns true if the mitigation may be the headline.
    [[nodiscard]] bool isSafe() const
    {
        return weakened.empty() && std::ranges::none_of(sideEffects, &SideEffect::isSevere);
    }
};

struct MitigationResults
{
    /// The incident's range, or only its beginning if the incident is long.
    explain::incidents::ImpactRange range{};
    bool isShortened = false;
    bool isDone = false;
    bool hasImpact = false; ///< false if the rerun with unchanged settings harms no client

    Mitigation baseline{};
    /// Safe mitigations first, confirmed ones first within each group, and then by their score.
    std::vector<Mitigation> ranked{};
    std::vector<Mitigation> rejected{}; ///< mitigations that reduce the impact, but have a drawback
    std::size_t freshSeeds = 0;
    std::size_t improvingOwnRun = 0; ///< the candidates that improve a metric with the run's seed
    std::vector<StandardFault> standardFaults{};

    std::vector<Variable> tried{}; ///< the settings that changed the run
    std::size_t withoutEffect = 0; ///< the number of settings that did not change the run
    std::vector<Variable> untried{}; ///< the settings for which no value gave a repeatable run
    std::vector<std::string> leftOut{}; ///< the omitted acts, which target single messages

    [[nodiscard]] const Mitigation* winner() const
    {
        return !ranked.empty() && ranked.front().isConfirmed && ranked.front().isSafe()
            ? &ranked.front()
            : nullptr;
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
        std::string evidence{}; ///< what the fresh seeds show
        std::vector<std::string> warnings{}; ///< weakened guarantees, and what gets worse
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
