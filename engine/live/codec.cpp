#include "engine/describe/compiled_codec.h"
#include "engine/live/inputs.h"
#include "engine/live/messages.h"

namespace lightcone::describe {

template struct CompiledCodec<live::Entry>;
template struct CompiledCodec<live::PeerReport>;
template struct CompiledCodec<live::MessageHeader>;
template struct CompiledCodec<live::RequestHeader>;
template struct CompiledCodec<live::ReplyHeader>;

} // namespace lightcone::describe
