#include "engine/protocols/partitioning/partitioning.h"

#include "engine/protocols/partitioning/map_service.h"
#include "engine/protocols/partitioning/migration.h"
#include "engine/protocols/partitioning/operator_handler.h"
#include "engine/protocols/partitioning/router.h"
#include "engine/protocols/partitioning/storage_node.h"

#include <algorithm>
#include <type_traits>
#include <utility>

namespace lightcone::protocols::partitioning {
namespace {

template <class T>
concept IsForOperators =
    requires(OperatorHandler role, const node::Moment& moment, const T& request,
             Partitioning::Out& out) { role.handleRequest(moment, RequestId{}, request, out); };

template <class View, class T>
concept HandlesMessage =
    requires(View role, const node::Moment& moment, const T& message, Partitioning::Out& out) {
        role.onMessage(moment, NodeId{}, message, out);
    };

} // namespace

Partitioning::Partitioning(node::Seat<Partitioning> seat)
    : m_seat(std::move(seat))
    , m_placement(std::make_shared<const Placement>(m_seat.parameters()))
{
    const auto map = mapService();
    m_role = self() < map ? Role::Router : self() == map ? Role::MapService : Role::Storage;
}

void Partitioning::onStart(const Moment& moment, const Durable& disk, Out& out)
{
    m_directory = disk.directory;
    m_holdings = disk.holdings;
    switch (m_role) {
    case Role::Router:
        Router(*this).start(moment, out);
        break;
    case Role::MapService:
        MapService(*this).start(moment, out);
        break;
    case Role::Storage:
        StorageNode(*this).start(moment, out);
        break;
    }
}

template <class Held>
void Partitioning::deliver(const Moment& moment, NodeId from, const Held& message, Out& out)
{
    if constexpr (HandlesMessage<Router, Held>) {
        Router(*this).onMessage(moment, from, message, out);
    } else if constexpr (HandlesMessage<MapService, Held>) {
        MapService(*this).onMessage(moment, from, message, out);
    } else if constexpr (HandlesMessage<Migration, Held>) {
        Migration(*this).onMessage(moment, from, message, out);
    } else {
        StorageNode(*this).onMessage(moment, from, message, out);
    }
}

void Partitioning::onMessage(const Moment& moment, NodeId from, const Message& message, Out& out)
{
    // Three messages are handled differently depending on the receiver's role. For example,
    // Released confirms a move to the map service, but asks a storage node to cancel one.
    const auto* map = std::get_if<NewMap>(&message);
    const auto* released = std::get_if<Released>(&message);
    const auto* adopted = std::get_if<Adopted>(&message);
    if (map != nullptr && m_role == Role::Storage) {
        Migration(*this).discardCancelled(*map, out);
    } else if (map != nullptr && m_role == Role::MapService) {
        out.ignoresBecause("it is no router");
    } else if (released != nullptr && m_role == Role::Storage) {
        Migration(*this).cancelMove(*released, out);
    } else if (adopted != nullptr && m_role == Role::MapService) {
        MapService(*this).commitHandOver(adopted->number, adopted->keys, out);
    } else {
        std::visit([&](const auto& held) { deliver(moment, from, held, out); }, message);
    }
}

void Partitioning::onTimer(const Moment& moment, Timer timer, std::uint64_t about, Out& out)
{
    switch (timer) {
    case Timer::Again:
        Router(*this).retryRequest(moment, about, out);
        break;
    case Timer::Drive:
        MapService(*this).resendOrders(moment, out);
        break;
    case Timer::Report:
        StorageNode(*this).sendReport(moment, out);
        break;
    case Timer::Resend:
        Migration(*this).resendPiece(about, out);
        break;
    case Timer::Discard:
        Migration(*this).discardShard(about, out);
        break;
    }
}

void Partitioning::onRequest(const Moment& moment, RequestId id, const Request& request, Out& out)
{
    std::visit(
        [&](const auto& held) {
            using Held = std::decay_t<decltype(held)>;
            if constexpr (IsForOperators<Held>) {
                if (m_role != Role::MapService) {
                    out.applies("redirects", mapService());
                    out.redirect(id, mapService());
                } else if (!OperatorHandler(*this).repeatResponse(id, out)) {
                    OperatorHandler(*this).handleRequest(moment, id, held, out);
                }
            } else if (m_role != Role::Router) {
                // Choose the router by the client's id, which spreads the clients over the routers.
                const auto turn = (id.client.value - firstClient) % parameters().routers;
                out.applies("redirects", routerId(turn + 1));
                out.redirect(id, routerId(turn + 1));
            } else if constexpr (std::is_same_v<Held, Scan>) {
                Router(*this).startQuery(moment, id, Query{held.from, held.to, held.columns},
                                         m_placement->spansOfRows(held.from, held.to, held.columns),
                                         out);
            } else if constexpr (std::is_same_v<Held, Project>) {
                Router(*this).startQuery(moment, id, Query{held.row, std::nullopt, held.columns},
                                         m_placement->pointsOfRow(held.row, held.columns), out);
            } else {
                Router(*this).route(moment, id, held, out);
            }
        },
        request);
}

void Partitioning::commit(Write write, Out& out)
{
    applyWrite(write, m_directory, m_holdings);
    m_version = std::max(m_version, m_directory.version);
    out.write(std::move(write));
}

std::string Partitioning::nameOf(NodeId node) const
{
    const auto* member = m_seat.setup->member(node);
    return member != nullptr ? member->name : fmt::format("n{}", node.value);
}

} // namespace lightcone::protocols::partitioning
