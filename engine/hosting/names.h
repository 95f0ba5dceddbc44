#pragma once

#include "engine/anomalies/names.h"

namespace lightcone::hosting {

using anomalies::Names;

} // namespace lightcone::hosting
