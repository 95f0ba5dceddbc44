#pragma once

#include "engine/explain/episodes/episode.h"
#include "engine/trace/event.h"

#include <span>

namespace lightcone::explain::episodes {

/// A kind of fault that degrades the cluster for as long as it lasts, such as a slow disk.
struct Degradation
{
    EpisodeType type;
    faults::actions::Verb verb;
    trace::Kind event; ///< the events that record the fault and its repair
    bool isOfNode = false;
    bool quotesLine = false; ///< true if the title has the line's settings instead of the event's

    // Patterns for the texts.
    const char* title = nullptr; ///< nullptr if formatter/faults.cpp chooses the title
    const char* recovery = nullptr;
    const char* name = nullptr; ///< the fault within a sentence
};

std::span<const Degradation> degradations();

/// Return the kind of an episode or an event, or nullptr if it is no degradation or its repair.
const Degradation* findDegradation(EpisodeType);
const Degradation* findDegradation(const trace::Event&);

} // namespace lightcone::explain::episodes
