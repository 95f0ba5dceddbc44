#include "engine/describe/compiled_codec.h"
#include "engine/real/cluster/wire/inputs.h"
#include "engine/real/cluster/wire/messages.h"

namespace lightcone::describe {

template struct CompiledCodec<cluster::Entry>;
template struct CompiledCodec<cluster::PeerReport>;
template struct CompiledCodec<cluster::MessageHeader>;
template struct CompiledCodec<cluster::RequestHeader>;
template struct CompiledCodec<cluster::ReplyHeader>;

} // namespace lightcone::describe
