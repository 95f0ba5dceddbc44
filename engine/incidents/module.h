#pragma once

#include "engine/incidents/wording.h"

namespace lightcone::incidents {

/// The functions of incidents, for a program that loads them with modules::load().
struct Module
{
    static constexpr const char* name = "incidents";

    decltype(&incidents::outlineOf) outlineOf;
    decltype(&incidents::costTableOf) costTableOf;
    IncidentText (*incidentText)(const Incident&, const trace::About&, const picture::Words&);
    TableText (*tableText)(const Incident&, const CostTable&, const trace::About&,
                           const picture::Words&);
};

} // namespace lightcone::incidents
