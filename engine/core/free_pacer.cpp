#include "engine/core/free_pacer.h"

namespace lightcone {

thread_local constinit FreePacer* FreePacer::current = nullptr;

} // namespace lightcone
