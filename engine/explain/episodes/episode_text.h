#pragma once

#include "engine/describe/facet.h"
#include "engine/explain/episodes/episode.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <string>
#include <string_view>
#include <vector>

namespace lightcone::explain::episodes {

struct EpisodeText
{
    std::string title; ///< "You crashed n3"
    std::vector<std::string> lines{}; ///< "n1 took over in term 2.", "No answers for 212 ms."
    describe::Tone tone = describe::Tone::Neutral; ///< Bad: fault; Good: recovery; Strong: election
};

/// The episode with its consequences.
EpisodeText formatEpisode(const Episode&, const trace::RunInfo&, const render::Vocabulary&);

/// "n1 waited for a backup, but n2 was paused". Empty if there are no words for it.
std::string causeText(const analysis::requests::CauseChain&, const trace::RunInfo&,
                      const render::Vocabulary&);

/// "n4 leads.", "Clients are served.", "n1 and n2 are cut off."
std::vector<std::string> formatClusterStatus(const EpisodeLog&, const trace::RunInfo&,
                                             const render::Vocabulary&);

/// "212 ms", "1.3 s": no more exact than the source of the run. Empty if it has no times.
std::string durationText(Duration, const trace::RunInfo&, const render::Vocabulary&);

/// When an episode begins, for a list: "0.2 s", "58.0 s", "12:05". Empty if the run has no times.
std::string instantText(Instant, const trace::RunInfo&);

/// The words of JSON: "brokenCheck", "noQuorum".
std::string_view toText(EpisodeKind);
std::string_view toText(Trigger::Kind);
std::string_view toText(ClusterStatus::Availability);

} // namespace lightcone::explain::episodes
