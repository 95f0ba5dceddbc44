#pragma once

#include "engine/analysis/checkers/linearizability/outside_writes.h"
#include "engine/kv/operation.h"
#include "engine/node/effects.h"
#include "engine/trace/origins.h"

namespace lightcone::analysis::checkers {

struct StoreRunIncrement
{
    std::string key;
};
BOOST_DESCRIBE_STRUCT(StoreRunIncrement, (), (key))

struct StoreRunParameters
{
    std::uint32_t nodes = 7;
    std::string logs{};
};
BOOST_DESCRIBE_STRUCT(StoreRunParameters, (), (nodes, logs))

/// Builds the trace of one client of a key-value store.
class StoreRun
{
public:
    using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, StoreRunIncrement>;
    using Reply = std::variant<kv::Result>;

    explicit StoreRun(std::string_view origin = trace::realSystemOrigin, std::string logs = {})
    {
        trace::RunInfo about;
        about.card.request = describe::shapeOf<Request>();
        about.card.reply = describe::shapeOf<Reply>();
        about.members = {{NodeId(1), "n1", ""}};
        about.clients = {"c1"};
        about.parameters = describe::toValue(StoreRunParameters{.logs = std::move(logs)});
        about.scenario = "cluster store";
        about.origin = origin;
        trace = std::make_shared<trace::Trace>(std::move(about));
    }

    [[nodiscard]] EventId last() const { return EventId(trace->size()); }

    void ask(Request request, kv::Result result = {})
    {
        trace::Event event{.node = clientId(1),
                           .peer = NodeId(1),
                           .kind = trace::Kind::Request,
                           .request = {clientId(1), ++m_sequence},
                           .payload = node::makePayload(std::move(request))};
        add(event);
        event.cause = last();
        event.kind = trace::Kind::Reply;
        event.detail = static_cast<std::uint8_t>(node::Answer::Done);
        event.payload = node::makePayloadOf<Reply>(std::move(result));
        add(event);
    }

    void read(const std::string& key, const std::optional<std::string>& value)
    {
        ask(kv::Get{key}, {value ? kv::Outcome::Found : kv::Outcome::NotFound, value});
    }

    void otherWrites(const std::optional<std::string>& key, EventId after)
    {
        add(outsideWriteNote(NodeId(1), key, after));
    }

    std::shared_ptr<trace::Trace> trace;

private:
    void add(trace::Event event)
    {
        event.at = Instant(std::chrono::seconds(trace->size()));
        trace->record(EventId(trace->size() + 1), std::move(event));
    }

    std::uint32_t m_sequence = 0;
};

} // namespace lightcone::analysis::checkers
