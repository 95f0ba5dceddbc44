// A frame of the nodes and their board, layout and painting, at 1600×900: eight backends with long
// queues, and thousands of requests and answers on their way. The target is 10 ms.

#include "engine/render/stage.h"
#include "tests/engine/render/sample.h"
#include "views/common/theme/painter.h"

#include <QApplication>

#include <array>
#include <benchmark/benchmark.h>

namespace lightcone {
namespace {

using namespace std::chrono_literals;

struct Job
{
    std::uint64_t ticket = 0;
    Instant arrived{};
};
BOOST_DESCRIBE_STRUCT(Job, (), (ticket, arrived))

struct Server
{
    std::uint64_t queue = 0;
    std::vector<Job> waiting{};
};
BOOST_DESCRIBE_STRUCT(Server, (), (queue, waiting))
constexpr auto facets(describe::Tag<Server>)
{
    return std::array{describe::FieldFacet{"queue", describe::Facet::Level}};
}

struct Ask
{
    RequestId request{};
    std::string key{};
};
BOOST_DESCRIBE_STRUCT(Ask, (), (request, key))
using Message = std::variant<Ask>;

constexpr std::uint32_t backends = 8;

/// A balancer in the first column, its backends in the second one.
trace::RunInfo plan()
{
    auto about = render::sample::about(backends + 1);
    about.card.state = describe::shapeOf<Server>();
    for (auto& member : about.members) {
        member.tier = member.id == NodeId(1) ? 0 : 1;
    }
    return about;
}

struct Load
{
    explicit Load(std::uint64_t messages)
        : trace(std::make_shared<trace::Trace>(plan()))
        , measure(theme)
        , painter(theme)
    {
        options.width = 1600;
        options.height = 900;
        options.scale = 0;
        options.now = Instant(1s);
        for (std::uint32_t i = 1; i <= backends + 1; ++i) {
            Server server{60, {}};
            for (std::uint64_t job = 0; job < server.queue; ++job) {
                server.waiting.push_back({job, Instant(1s - 5ms * static_cast<int>(job))});
            }
            trace::NodeState node;
            node.id = NodeId(i);
            node.life = trace::Life::Up;
            node.state = describe::toValue(server);
            state.nodes.push_back(std::move(node));
        }
        for (std::uint64_t i = 0; i < messages; ++i) {
            const RequestId request{clientId(1), static_cast<std::uint32_t>(i + 1)};
            trace::Event event;
            event.kind = trace::Kind::Request;
            event.at = Instant(700ms) + Duration(300ms) * i / messages;
            event.node = request.client;
            event.request = request;
            trace->record(EventId(i + 1), event);
            trace::InFlightMessage flight;
            flight.message = EventId(i + 1);
            flight.from = NodeId(i % 2 == 0 ? 1 : 2 + static_cast<std::uint32_t>(i) % backends);
            flight.to = NodeId(i % 2 == 0 ? 2 + static_cast<std::uint32_t>(i) % backends : 1);
            flight.payload = node::makePayload(Message(Ask{request, "key"}));
            flight.sent = Instant(990ms) + Duration(10ms) * i / messages;
            flight.due = flight.sent + 10ms;
            state.flights.push_back(std::move(flight));
        }
        state.event = EventId(messages);
    }

    /// The nodes and the board, as the window lays them out. A queue ages, so it does both each
    /// time.
    [[nodiscard]] std::array<render::Drawing, 2> drawings() const
    {
        const auto& about = trace->about();
        const auto places = render::layOutStage(about, options.width, options.height);
        auto nodes = options;
        nodes.width = places.nodes.width;
        nodes.height = places.nodes.height;
        auto board = options;
        board.width = places.board.width;
        board.height = places.board.height;
        check(board.width > 0, "a board beside the nodes");
        benchmark::DoNotOptimize(render::layOutNodes(about, state, nodes));
        return {render::drawTopology(about, state, trace.get(), nodes, measure),
                render::drawBoard(about, state, trace.get(), board, measure).drawing};
    }

    common::theme::Theme theme;
    std::shared_ptr<trace::Trace> trace;
    trace::ClusterState state;
    render::TopologyOptions options;
    common::theme::FontMeasure measure;
    common::theme::Painter painter;
};

void layout(benchmark::State& state)
{
    const Load load(static_cast<std::uint64_t>(state.range(0)));
    std::size_t items = 0;
    for (auto _ : state) {
        const auto [nodes, board] = load.drawings();
        items = nodes.items.size() + board.items.size();
        benchmark::DoNotOptimize(items);
    }
    state.counters["items"] = static_cast<double>(items);
}
BENCHMARK(layout)->Arg(10)->Arg(1000)->Arg(5000)->Unit(benchmark::kMillisecond);

void frame(benchmark::State& state)
{
    Load load(static_cast<std::uint64_t>(state.range(0)));
    for (auto _ : state) {
        for (const auto& drawing : load.drawings()) {
            const auto image = load.painter.renderImage(drawing, 1);
            benchmark::DoNotOptimize(image.constBits());
        }
    }
}
BENCHMARK(frame)->Arg(10)->Arg(1000)->Arg(5000)->Unit(benchmark::kMillisecond);

} // namespace
} // namespace lightcone

int main(int argc, char** argv)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    benchmark::Initialize(&argc, argv);
    benchmark::RunSpecifiedBenchmarks();
    return 0;
}
