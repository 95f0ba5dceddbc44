#include "engine/import/run/builder.h"

namespace lightcone::importing {

void judgeRaft(Builder&) { }

} // namespace lightcone::importing
