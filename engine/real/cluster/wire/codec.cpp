#include "engine/describe/compiled_codec.h"
#include "engine/real/cluster/wire/inputs.h"
#include "engine/real/cluster/wire/messages.h"

namespace lightcone::describe {

template struct CompiledCodec<real::cluster::Entry>;
template struct CompiledCodec<real::cluster::PeerReport>;
template struct CompiledCodec<real::cluster::MessageHeader>;
template struct CompiledCodec<real::cluster::RequestHeader>;
template struct CompiledCodec<real::cluster::ReplyHeader>;

} // namespace lightcone::describe
