#pragma once

#include "engine/explain/incidents/incident_text.h"

namespace lightcone::explain::incidents {

/// What an incident's card says about the protocol, in the reader's language.
struct MechanismText
{
    std::string headline{}; ///< "No majority for 4.2 s"; empty unless a stall leads the card
    std::vector<std::string> why{}; ///< the cause, and then a sentence for each further stall
    std::vector<std::string> ending{};
    bool namesCause = false; ///< true if `why` names a fault or an increase of the load
};

/// `rows` are the texts of the incident's lines.
MechanismText mechanismTextOf(const Incident&, std::span<const IncidentText::Row> rows,
                              const trace::RunInfo&, const render::Vocabulary&,
                              const std::function<std::string(Instant)>& timeText);

} // namespace lightcone::explain::incidents
