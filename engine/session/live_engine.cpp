#include "engine/live/clocks.h"
#include "engine/live/random_seed.h"
#include "engine/session/checks.h"
#include "engine/session/node_connection.h"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// The thread of a live session: it receives inputs, repeats the steps and executes commands.
namespace lightcone::session {
namespace {

using std::chrono::milliseconds;

constexpr auto tickTime = milliseconds(10);
constexpr auto liveSlice = milliseconds(8);
constexpr Duration liveMoment = milliseconds(250);

// While the user is away. Drawing the window costs far more than repeating the nodes.
constexpr Duration awayTick = milliseconds(200);
constexpr Duration awayBusySnapshots = std::chrono::seconds(2);
constexpr Duration awayIdleSnapshots = std::chrono::seconds(15);

constexpr Duration betweenRecorderFlushes = milliseconds(500);

/// With more inputs waiting, the sockets are not read. The nodes then keep their entries.
constexpr std::size_t mostWaitingInputs = 200'000;

constexpr std::size_t mostMemory = std::size_t{2} << 30;

std::vector<NodeId> idsOf(const scenario::Plan& plan)
{
    std::vector<NodeId> ids;
    for (const auto& member : plan.setup->members) {
        ids.push_back(member.id);
    }
    return ids;
}

std::vector<NodeId> serversOf(const scenario::Plan& plan)
{
    std::vector<NodeId> ids;
    for (const auto& member : plan.setup->members) {
        if (member.takesRequests) {
            ids.push_back(member.id);
        }
    }
    return ids;
}

/// Why a run cannot record more events.
std::optional<std::string> whyFull(const mirror::Course& course)
{
    if (course.vault().inMemory() + course.logInMemory() >= mostMemory) {
        return fmt::format("{} has no room for older events", course.vault().folder().string());
    }
    return std::nullopt;
}

NodeId newClient()
{
    Dice dice(live::randomSeed());
    return live::randomClient(dice);
}

} // namespace

LiveSession::LiveSession(WatchedCluster cluster)
    : m_cluster(std::move(cluster))
    , m_plan(m_cluster.plan)
    , m_record(m_plan, m_cluster.watch, m_cluster.name)
    , m_merge(idsOf(*m_plan), now())
    , m_client(newClient(), serversOf(*m_plan), node::ClientSettings{}, *m_plan->protocol)
{
    for (const auto& member : m_cluster.members) {
        m_connections.push_back(std::make_unique<NodeConnection>(*this, member));
    }
    publish();
    m_thread = std::thread([this] { work(); });
}

LiveSession::~LiveSession()
{
    {
        const std::lock_guard lock(m_mutex);
        m_quit = true;
    }
    m_publishedMore.notify_all();
    post([this] {
        for (const auto& connection : m_connections) {
            if (auto* explorer = connection->explorer()) {
                explorer->stop();
            }
        }
        m_timer.cancel();
        // Time to send the last frames.
        m_timer.expires_after(milliseconds(100));
        m_timer.async_wait([this](const boost::system::error_code&) { m_io.stop(); });
    });
    m_thread.join();
    m_connections.clear();
}

Duration LiveSession::now() const
{
    return live::steadyNow().time_since_epoch();
}

void LiveSession::work()
{
    tickLater();
    m_io.run();
}

void LiveSession::post(std::function<void()> what)
{
    boost::asio::post(m_io, [this, what = std::move(what)] {
        what();
        m_busy = true;
    });
}

void LiveSession::tickLater()
{
    m_timer.expires_after(m_behind                             ? Duration{}
                              : m_attention == Attention::Away ? awayTick
                                                               : tickTime);
    m_timer.async_wait([this](const boost::system::error_code& error) {
        if (error) {
            return;
        }
        tick();
        tickLater();
    });
}

void LiveSession::tick()
{
    listen();
    for (const auto& connection : m_connections) {
        connection->checkFollowed();
    }
    tickClient();
    shorten();
    follow();
    publish();
}

void LiveSession::shorten()
{
    bool needed = m_attention == Attention::InThePast || m_going.mode != Mode::Follow;
    {
        const std::lock_guard lock(m_mutex);
        needed = needed || !m_whatIfs.empty();
    }
    if (!m_record.shorten(needed)) {
        return;
    }
    m_busy = true;
    m_head = m_record.course().world().last().value;
    if (auto query = m_going.query) {
        startWalking(Mode::Until);
        setBreakpoint(std::move(*query));
    } else if (m_going.mode != Mode::Follow) {
        stop(Status::Kind::PausedWhileRecording);
    }
    const std::lock_guard lock(m_mutex);
    for (auto& each : m_whatIfs) {
        each.at = {};
    }
}

/// Applies the inputs whose order is certain.
void LiveSession::listen()
{
    m_behind = false;
    if (m_full) {
        return;
    }
    const auto end = now() + liveSlice;
    for (unsigned count = 1;; ++count) {
        const auto time = now();
        auto input = m_merge.next(m_record.course().world(), time);
        if (!input) {
            return;
        }
        m_record.take(*input);
        if (const auto full = whyFull(m_record.course())) {
            m_full = true;
            for (const auto& connection : m_connections) {
                if (auto* explorer = connection->explorer()) {
                    explorer->stop();
                }
            }
            stop(Status::Kind::Stopped, *full + "; connect again to go on");
            return;
        }
        if (count % 64 == 0 && time >= end && m_merge.waiting() < mostWaitingInputs) {
            m_behind = true;
            return;
        }
    }
}

/// Advances the shown moment as far as allowed.
void LiveSession::follow()
{
    if (m_going.mode == Mode::Follow) {
        m_head = m_record.course().world().last().value;
        return;
    }
    const auto end = now() + liveSlice;
    while (m_going.mode != Mode::Stopped && now() < end && walk()) { }
}

/// Advances by one input; false if there is none.
bool LiveSession::walk()
{
    if (!m_walker) {
        return false;
    }
    const auto before = m_walker->world.last();
    bool moved = false;
    m_record.course().view().log->forEach(m_walker->inputs, [&](const mirror::Input& input) {
        m_walker->world.take(input, nullptr);
        ++m_walker->inputs;
        moved = true;
        return m_walker->world.last() == before;
    });
    const auto& world = m_walker->world;
    if (m_going.until && moved && world.now() > *m_going.until) {
        stop(Status::Kind::Paused);
        return false;
    }
    m_head = world.last().value;
    if (world.last() == before) {
        return false;
    }
    if (m_going.mode == Mode::Steps && --m_going.stepsLeft == 0) {
        stop(Status::Kind::Paused);
    } else if (const auto why = reachedBreakpoint()) {
        stop(Status::Kind::Stopped, *why);
    }
    return moved;
}

void LiveSession::setBreakpoint(query::Query query)
{
    m_going.query = query;
    auto& breakpoint = m_going.breakpoint.emplace(std::move(query), m_record.course().trace());
    const auto last = m_walker->world.last();
    if (breakpoint.asksPastStates()) {
        // Past states are available only by replaying the run.
        const auto view = m_record.course().view();
        const auto again = view.frameAt({});
        view.log->forEach(again->inputs, [&](const mirror::Input& input) {
            again->world.take(input, nullptr);
            m_asked.update(again->world);
            breakpoint.pass(std::min(again->world.last(), last), &m_asked.cluster);
            return again->world.last() < last;
        });
    }
    breakpoint.pass(last, nullptr);
}

std::optional<std::string> LiveSession::reachedBreakpoint()
{
    if (!m_going.breakpoint) {
        return std::nullopt;
    }
    m_asked.update(m_walker->world);
    return m_going.breakpoint->reached(EventId(m_head), &m_asked.cluster);
}

void LiveSession::startWalking(Mode mode)
{
    m_problem.clear();
    const auto view = m_record.course().view();
    auto frame = view.frameAt(EventId(m_head));
    m_going = {};
    m_going.mode = mode;
    m_walker = std::move(frame);
    m_status.reset();
}

void LiveSession::stop(Status::Kind why, std::string detail)
{
    m_going = {};
    m_going.mode = Mode::Stopped;
    m_walker.reset();
    m_status = Status{why, std::move(detail)};
    m_busy = true;
}

Snapshot LiveSession::describe() const
{
    Snapshot snapshot;
    snapshot.running = m_going.mode != Mode::Stopped;
    snapshot.pace = Pace{Pace::Kind::Scaled, 1};
    snapshot.current = BranchId(1);
    const auto& world = m_record.course().world();
    const auto& trace = m_record.course().trace();
    Branch branch{BranchId(1), m_name, {}, {}, trace, m_head, world.now(), realNodeAbilities};
    if (m_going.mode != Mode::Follow) {
        branch.now = m_head == 0 ? Instant{} : (*trace)[EventId(m_head)].at;
    }
    snapshot.branches.push_back(std::move(branch));
    for (const auto& verdict : world.monitor().verdicts()) {
        snapshot.checks.push_back(checkOf(verdict, EventId(m_head)));
    }
    for (const auto& connection : m_connections) {
        snapshot.nodes.push_back(connection->status());
    }
    snapshot.status = m_status.value_or(Status{
        m_going.mode == Mode::Follow ? Status::Kind::Following : Status::Kind::RunningOnNodes});
    snapshot.problem = m_problem;
    return snapshot;
}

/// How long new events may wait until they are shown.
Duration LiveSession::betweenSnapshots() const
{
    if (m_attention == Attention::Away) {
        return m_record.notableEvents() == m_notable ? awayIdleSnapshots : awayBusySnapshots;
    }
    // The window asks for the states of each snapshot, and large ones take long.
    constexpr int restFactor = 16;
    return std::min<Duration>(restFactor * m_stateTime.load(), milliseconds(500));
}

void LiveSession::publish()
{
    const auto time = now();
    const bool grown = m_published && m_head != m_published->snapshot.branch().events;
    const bool due = m_busy || (grown && time - m_publishedAt >= betweenSnapshots());
    // Nothing is shown that a crash of this process could lose.
    if (due || time - m_flushedAt >= betweenRecorderFlushes) {
        m_flushedAt = time;
        m_record.flush(time);
        const std::lock_guard lock(m_mutex);
        m_recorder = m_record.status();
    }
    if (!due) {
        return;
    }
    m_publishedAt = time;
    m_notable = m_record.notableEvents();
    auto next = std::make_shared<Published>();
    next->snapshot = describe();
    next->view = m_record.course().view();
    next->snapshot.branches.front().states = std::make_shared<mirror::CourseStates>(next->view);
    if (!m_published || time - m_momentAt > liveMoment) {
        next->moment = std::make_shared<const mirror::World>(m_record.course().world());
        m_momentAt = time;
    } else {
        next->moment = m_published->moment;
    }
    m_busy = false;
    std::shared_ptr<const Published> old; // it may hold a whole run, so it ends outside the lock
    {
        const std::lock_guard lock(m_mutex);
        next->snapshot.revision = m_published ? m_published->snapshot.revision + 1 : 1;
        old = std::exchange(m_published, std::move(next));
    }
    m_publishedMore.notify_all();
}

} // namespace lightcone::session
