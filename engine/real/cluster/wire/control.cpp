#include "engine/real/cluster/wire/control.h"

#include "engine/describe/codec.h"
#include "engine/describe/described.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/wire/fault_wire.h"

#include <type_traits>
#include <utility>
#include <variant>

namespace lightcone::real::cluster {

namespace wire {

struct InjectFault
{
    std::uint64_t id = 0;
    Fault fault{};
    std::string line{};
};
BOOST_DESCRIBE_STRUCT(InjectFault, (), (id, fault, line))

using ExplorerMessage =
    std::variant<Watch, Inspect, Submit, InjectFault, ChangeRoster, TimedSubmit>;

} // namespace wire

namespace {

template <class Held>
Result<Held> readWhole(BytesView body, std::string_view what)
{
    auto read = describe::fromBytes<Held>(body);
    if (!read) {
        return fail("a Control frame does not hold " + std::string(what) + ": "
                    + read.error().message);
    }
    return read;
}

} // namespace

Bytes toBody(const ExplorerMessage& message)
{
    const auto toWire = [](const auto& each) -> wire::ExplorerMessage {
        if constexpr (std::is_same_v<std::decay_t<decltype(each)>, InjectFault>) {
            return wire::InjectFault{each.id, wire::toWire(each.fault), each.line};
        } else {
            return each;
        }
    };
    return describe::toBytes(std::visit(toWire, message));
}

Bytes toBody(const NodeMessage& message)
{
    return describe::toBytes(message);
}

Result<ExplorerMessage> readExplorerMessage(BytesView body)
{
    auto read = readWhole<wire::ExplorerMessage>(body, "a message of an explorer");
    if (!read) {
        return read.error();
    }
    const auto fromWire = [](auto& each) -> ExplorerMessage {
        if constexpr (std::is_same_v<std::decay_t<decltype(each)>, wire::InjectFault>) {
            return InjectFault{each.id, wire::fromWire(each.fault), std::move(each.line)};
        } else {
            return std::move(each);
        }
    };
    return std::visit(fromWire, *read);
}

Result<NodeMessage> readNodeMessage(BytesView body)
{
    return readWhole<NodeMessage>(body, "a message of a node");
}

Result<describe::Value> decodeTermsParameters(const node::Protocol& protocol, BytesView parameters)
{
    // A setup has its parameters in the order of their encoding, which the card may not.
    const auto setup = protocol.setup(node::Parameters(protocol.card()).value());
    if (!setup) {
        return setup.error();
    }
    const auto decoded = describe::decodeValue((*setup)->parameters.shape(), parameters);
    return decoded ? decoded : fail("its parameters cannot be read: " + decoded.error().message);
}

} // namespace lightcone::real::cluster
