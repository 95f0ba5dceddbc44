#pragma once

#include "engine/picture/drawing/words.h"
#include "engine/trace/queues.h"

namespace lightcone::picture {

/// "processor 98 %", "link to n2 100 %"
std::string utilisationText(const trace::About&, const trace::Utilisation&, const Words&);

} // namespace lightcone::picture
