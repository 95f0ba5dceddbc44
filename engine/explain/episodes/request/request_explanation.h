#pragma once

#include "engine/analysis/requests/request.h"
#include "engine/core/error.h"
#include "engine/explain/episodes/episode.h"
#include "engine/explain/episodes/request/segment_groups.h"
#include "engine/render/boards/focused_request.h"
#include "engine/render/sequence_diagram/sequence_diagram.h"

namespace lightcone::explain::episodes {

/// Which request somebody means.
struct RequestSelector
{
    EventId event{}; ///< its Request event
    std::string name{}; ///< or "c2#4"

    // Or else the slowest one of a time. Those that have ended in it come first.
    Instant from{};
    Instant to{};
    bool prefersFailed = false;
    analysis::requests::FaultIds faults{}; ///< those that these have hit come before all others
};

/// The request that shows an episode's cost best; nothing if no request has suffered.
std::optional<RequestSelector> exampleRequestOf(const Episode&, const trace::RunInfo&);

/// How one request ended, where its time went, and why.
struct RequestExplanation
{
    analysis::requests::Request request{};
    Duration latency{};
    Duration baselineLatency{}; ///< zero: not known
    bool isSlow = false;
    bool isStale = false;
    analysis::requests::CausePtr failure{};
    std::vector<SegmentGroup>
        segmentGroups{}; ///< they add up to its latency; none if the run has no times

    /// All that it names, the weightiest first. One that no episode tells has only its `event`.
    std::vector<std::pair<EventId, Episode>> faults{};

    std::uint64_t similarCount =
        0; ///< other requests with the same outcome and faults, if it suffered
    EventId nextSimilar{}; ///< its Request event

    render::SequenceEvents diagramEvents{};
    render::FocusedRequest shown{};
    bool isComplete = true; ///< otherwise these two lack the middle of its events
    std::vector<EventId> stops{}; ///< of stepping within it, in order; never empty

    std::optional<analysis::requests::LateOutcome>
        sequel{}; ///< if its outcome is unknown, and the run can tell
    EventId refusal{}; ///< the step that refused it
    std::map<EventId, Instant> pastFaults{}; ///< those that were over before it began, and when

    [[nodiscard]] bool wentWrong() const
    {
        return isStale
            || (!request.isOpen() && request.outcome != analysis::requests::Outcome::Succeeded);
    }
};

/// Reads the whole run. `name` is "c2#4", or the number of a Request event.
Result<RequestExplanation> explainRequest(const trace::TracePtr&, std::string_view name,
                                          EventId last, Instant now);

render::ColorRole colorOf(const SegmentGroup&);

struct RequestText
{
    struct Link
    {
        std::string text; ///< "You crashed hotels, 3.0 s"
        EventId event;
    };
    struct Paragraph
    {
        std::string time{};
        std::string text{};
        std::vector<Link> links{};
    };

    std::string title{}; ///< "c2#4: start trip"
    std::string outcome{}; ///< "Undone after 2.3 s"
    render::ColorRole color = render::ColorRole::Good;
    std::string remarks{}; ///< its answer and tries, and the usual latency
    Paragraph failure{}; ///< why it went wrong; without a text if it did not
    std::vector<Paragraph> segmentGroups{};
    std::string similar{}; ///< "3 more requests ended like this."
    std::string mainFault{}; ///< "You crashed hotels"

    /// All that follows the title, as plain text.
    [[nodiscard]] std::vector<std::string> lines() const;
};

RequestText formatRequest(const RequestExplanation&, const trace::Trace&,
                          const render::Vocabulary&);

} // namespace lightcone::explain::episodes
