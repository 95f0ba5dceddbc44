#pragma once

#include "engine/anomalies/exact_json.h"

namespace lightcone::hosting {

using anomalies::identityOf;
using anomalies::isWideNumber;
using anomalies::jsonText;
using anomalies::parseExactly;
using anomalies::quoteLine;

} // namespace lightcone::hosting
