// Both directions of a connection to a PostgreSQL server. "<<" and ">>" in the input turn the
// direction, and "||" ends a piece. Every byte must pass unchanged and at once. The same bytes are
// also read as WAL, whole and in two pieces.
#include "engine/core/check.h"
#include "engine/describe/text.h"
#include "engine/real/systems/postgres/decoder.h"
#include "engine/real/systems/postgres/wal_reader.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>

using namespace lightcone;
using namespace lightcone::real::systems;

namespace {

void decode(BytesView bytes)
{
    const auto decoder = postgres::wireDecoder();
    auto way = StreamDirection::FromDialler;
    while (!bytes.empty()) {
        const auto piece =
            bytes.substr(0, std::min({bytes.find("<<"), bytes.find(">>"), bytes.find("||")}));
        std::vector<Frame> frames;
        decoder->read(way, piece, frames);
        Bytes passed;
        for (const auto& frame : frames) {
            passed += frame.bytes;
            check(!frame.message || !describe::toText(frame.message->describe()).empty(),
                  "a message that can be shown");
        }
        check(passed == piece, "the same bytes");
        bytes.remove_prefix(piece.size());
        way = bytes.starts_with('<') ? StreamDirection::ToDialler
            : bytes.starts_with('>') ? StreamDirection::FromDialler
                                     : way;
        bytes.remove_prefix(bytes.empty() ? 0 : 2);
    }
}

void readWal(BytesView bytes)
{
    const auto whole = postgres::WalReader().read(0, bytes);
    const auto cut = bytes.size() / 3;
    postgres::WalReader reader;
    const auto first = reader.read(0, bytes.substr(0, cut));
    const auto second = reader.read(cut, bytes.substr(cut));
    check(first.records + second.records == whole.records, "the same records in pieces");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const BytesView bytes(reinterpret_cast<const char*>(data), size);
    decode(bytes);
    readWal(bytes);
    return 0;
}
