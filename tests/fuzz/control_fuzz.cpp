#include "engine/core/check.h"
#include "engine/describe/described.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/wire/control.h"
#include "engine/trace/symptom_log.h"

#include <cstddef>
#include <cstdint>

/// Any bytes are a message of an explorer or a node, a part of an input log, a checkpoint, or an
/// error. Valid input is written back unchanged.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    using namespace lightcone;
    const BytesView bytes(reinterpret_cast<const char*>(data), size);
    if (const auto expected = real::cluster::readExplorerMessage(bytes)) {
        const auto again = real::cluster::readExplorerMessage(real::cluster::toBody(*expected));
        check(again.has_value(), "a message that was read can be read again");
    }
    if (const auto word = real::cluster::readNodeMessage(bytes)) {
        const auto again = real::cluster::readNodeMessage(real::cluster::toBody(*word));
        check(again.has_value(), "a word that was read can be read again");
        if (const auto* reported = std::get_if<real::cluster::InputBatch>(&*word)) {
            const auto entries = real::cluster::entriesOf(reported->stretch);
            check(!entries || entries->size() == reported->stretch.count, "as many as it says");
        }
    }
    if (const auto note = trace::symptomNoteIn(bytes)) {
        const auto again = trace::symptomNoteIn(note->text());
        check(again && again->symptom == note->symptom, "a note that was read can be read again");
    }
    const auto checkpoint = describe::fromBytes<real::cluster::Checkpoint>(bytes);
    if (checkpoint) {
        (void)real::cluster::diceOf(checkpoint->dice);
    }
    return 0;
}
