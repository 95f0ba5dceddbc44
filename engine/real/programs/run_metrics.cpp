#include "engine/real/programs/run_metrics.h"

#include <algorithm>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::real::programs {

std::string percentageText(double share)
{
    return fmt::format("{:g}%", std::floor(share * 10'000 + 1e-6) / 100);
}

} // namespace lightcone::real::programs
