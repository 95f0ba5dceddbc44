#include "engine/describe/compiled_codec.h"
#include "engine/protocols/raft/messages.h"

namespace lightcone::describe {

template struct CompiledCodec<protocols::raft::Message>;
template struct CompiledCodec<protocols::raft::Request>;
template struct CompiledCodec<protocols::raft::Reply>;
template struct CompiledCodec<protocols::raft::Write>;

} // namespace lightcone::describe
