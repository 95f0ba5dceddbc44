#include "engine/cluster/wire/inputs.h"
#include "engine/cluster/wire/messages.h"
#include "engine/describe/compiled_codec.h"

namespace lightcone::describe {

template struct CompiledCodec<cluster::Entry>;
template struct CompiledCodec<cluster::PeerReport>;
template struct CompiledCodec<cluster::MessageHeader>;
template struct CompiledCodec<cluster::RequestHeader>;
template struct CompiledCodec<cluster::ReplyHeader>;

} // namespace lightcone::describe
