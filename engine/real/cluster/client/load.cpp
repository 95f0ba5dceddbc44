#include "engine/real/cluster/client/load.h"

#include "engine/analysis/requests/requests.h"
#include "engine/core/check.h"
#include "engine/describe/naming.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/transport/deferred_tasks.h"
#include "engine/trace/card_evaluator.h"

#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <deque>
#include <set>
#include <utility>

namespace lightcone::real::cluster {

namespace {

/// Returns true if the request compares its key with a value, as `cas x 1 2` does.
bool expectsAValue(const node::Payload& request)
{
    const auto value = request.describe();
    const auto* content = value.findFacet(describe::Facet::Content);
    return content != nullptr && content->kind() == describe::ShapeKind::Optional
        && !content->isEmptyOptional();
}

} // namespace

std::optional<std::string> reportedFailure(const trace::RunInfo& about,
                                           const node::Payload& request, const node::Payload& reply)
{
    if (const auto row = analysis::requests::failureOf(about, reply)) {
        return about.card.pictures.failures[*row].words;
    }
    for (const auto& row : about.card.withoutEffect) {
        if (row.reply == reply.name()) {
            const auto value = reply.describe();
            const trace::CardEvaluator fields(about, &value);
            // A missing key is a result for a read, but fails a comparison.
            if (fields.holds(row.when)
                || (fields.holds("outcome=notFound") && expectsAValue(request))) {
                return "without effect";
            }
        }
    }
    return std::nullopt;
}

double LoadResult::perSecond() const
{
    const auto seconds = std::chrono::duration<double>(elapsed).count();
    return seconds > 0 ? static_cast<double>(done) / seconds : 0;
}

namespace {

Result<void> mismatch(const LoadPlan& plan)
{
    if (plan.clients == 0) {
        return fail("expected at least one client");
    }
    if (plan.lasts == Duration::zero() && plan.operations == 0) {
        return fail("expected a duration or a number of operations");
    }
    if (plan.loop != node::Loop::Closed && plan.interval <= Duration::zero()) {
        return fail("expected a rate for an open-loop load");
    }
    return {};
}

std::vector<LoadResult::RequestTypeStats> kindsOf(const node::Protocol& protocol)
{
    std::vector<LoadResult::RequestTypeStats> kinds;
    for (const auto& alternative : protocol.card().request->fields) {
        kinds.push_back({describe::enumeratorName(alternative.name)});
    }
    return kinds;
}

} // namespace

class LoadGenerator::Impl final : public std::enable_shared_from_this<Impl>
{
public:
    Impl(boost::asio::any_io_executor executor, ClusterClient& cluster, const LoadPlan& plan)
        : m_cluster(&cluster)
        , m_plan(plan)
        , m_dice(plan.dice)
        , m_pace(executor)
        , m_end(executor)
    {
        m_about.card = cluster.protocol().card();
        m_result.kinds = kindsOf(cluster.protocol());
        for (std::uint32_t i = 0; i < plan.clients; ++i) {
            m_clients.push_back({cluster.addClient()});
        }
    }

    void start(std::function<void(const LoadResult&)> onOver)
    {
        m_onOver = std::move(onOver);
        m_begun = steadyNow();
        m_measured = m_begun + m_plan.warmUp;
        m_lastDone = m_measured;
        m_timedOutBefore = m_cluster->timedOutAttempts();
        if (m_plan.lasts != Duration::zero()) {
            m_end.expires_after(m_plan.warmUp + m_plan.lasts);
            m_end.async_wait([self = weak_from_this()](const boost::system::error_code& error) {
                if (const auto inside = self.lock(); inside && !error) {
                    inside->stop();
                }
            });
        }
        if (isOpen()) {
            m_next = m_begun;
        } else {
            for (std::uint32_t client = 0; client < m_plan.clients; ++client) {
                pauseClient(client, m_plan.think ? m_begun + m_plan.think(m_dice) : m_begun);
            }
        }
        beginDue();
    }

    void stop()
    {
        if (std::exchange(m_stopping, true)) {
            return;
        }
        m_pace.cancel();
        m_end.cancel();
        m_stoppedAt = steadyNow();
        finishIfOver();
    }

    /// Stops the load without calling any more callbacks.
    void abandon()
    {
        m_stopping = true;
        m_abandoned = true;
        m_pace.cancel();
        m_end.cancel();
    }

    [[nodiscard]] const LoadResult& result() const { return m_result; }

    std::function<void(const LoadOperation&)> onBegun;
    std::function<void(const LoadOperation&)> onEnded;

private:
    struct ClientState
    {
        std::size_t index = 0; ///< its index in the ClusterClient
        std::uint64_t open = 0; ///< the number of its operations that are in flight or queued
        Instant from{}; ///< for a closed loop: the earliest start of the next operation
    };

    [[nodiscard]] bool isOpen() const { return m_plan.loop != node::Loop::Closed; }

    /// Begins the operations that are due and arms the timer for the next.
    void beginDue()
    {
        const auto next = isOpen() ? beginArrivals() : resumeDueClients();
        if (m_stopping || !next) {
            return;
        }
        m_pace.expires_after(std::max(*next - steadyNow(), Duration::zero()));
        m_pace.async_wait([self = weak_from_this()](const boost::system::error_code& error) {
            if (const auto inside = self.lock(); inside && !error) {
                inside->beginDue();
            }
        });
    }

    // Open loop

    std::optional<Instant> beginArrivals()
    {
        const auto now = steadyNow();
        while (!m_stopping && m_next <= now) {
            if (m_plan.lasts != Duration::zero() && m_next - m_measured > m_plan.lasts) {
                // This thread is running late. The timer m_end fires next, and stops the load.
                return std::nullopt;
            }
            submitOperation(idlestClient(), m_next);
            m_next += m_plan.loop == node::Loop::Poisson ? m_dice.exponential(m_plan.interval)
                                                         : m_plan.interval;
        }
        return m_next;
    }

    std::uint32_t idlestClient()
    {
        // Choose the next idle client in round-robin order, or else the client with the fewest open
        // operations.
        const auto clients = m_plan.clients;
        check(clients > 0, "a plan that was checked before");
        auto best = m_turn;
        for (std::uint32_t i = 0; i < clients && m_clients[best].open != 0; ++i) {
            const auto other = (m_turn + i) % clients;
            best = m_clients[other].open < m_clients[best].open ? other : best;
        }
        m_turn = (best + 1) % clients;
        return best;
    }

    // Closed loop

    void pauseClient(std::uint32_t client, Instant until) { m_resting.emplace(until, client); }

    std::optional<Instant> resumeDueClients()
    {
        while (!m_stopping && !m_resting.empty() && m_resting.begin()->first <= steadyNow()) {
            const auto client = m_resting.begin()->second;
            m_resting.erase(m_resting.begin());
            submitNext(client);
        }
        return m_resting.empty() ? std::nullopt : std::optional(m_resting.begin()->first);
    }

    void submitNext(std::uint32_t client)
    {
        const auto now = steadyNow();
        m_clients[client].from = now + m_plan.interval;
        submitOperation(client, now);
    }

    /// Begins the client's next operation, at once or after a pause.
    void scheduleNext(std::uint32_t client)
    {
        if (m_plan.interval == Duration::zero() && !m_plan.think) {
            submitNext(client);
            return;
        }
        const auto now = steadyNow();
        const auto thought = m_plan.think ? now + m_plan.think(m_dice) : now;
        pauseClient(client, std::max(m_clients[client].from, thought));
        if (m_resting.begin()->second == client) {
            beginDue();
        }
    }

    // One operation

    void submitOperation(std::uint32_t client, Instant meant)
    {
        if (m_plan.operations != 0 && m_asked == m_plan.operations) {
            stop();
            return;
        }
        LoadOperation operation;
        operation.client = client;
        operation.body = nextBody();
        operation.number = ++m_asked;
        operation.begun = meant;
        ++m_result.kinds[operation.body->tag()].submitted;
        m_intendedStarts.emplace_back(meant);
        m_availability.observeSubmit({.submittedAt = meant});
        ++m_clients[client].open;
        if (onBegun) {
            onBegun(operation);
        }
        auto body = operation.body;
        m_cluster->submit(m_clients[client].index, std::move(body),
                          [self = weak_from_this(), operation = std::move(operation)](
                              const OperationResult& answered) mutable {
                              if (const auto inside = self.lock(); inside && !inside->m_abandoned) {
                                  operation.answered = answered;
                                  inside->ended(operation);
                              }
                          });
    }

    node::PayloadPtr nextBody()
    {
        if (!std::exchange(m_preparing, true)) {
            m_endOfTurn->defer([self = weak_from_this()] {
                if (const auto inside = self.lock()) {
                    inside->prepare();
                }
            });
        }
        if (m_prepared.empty()) {
            return m_plan.workload->body(m_asked);
        }
        auto body = std::move(m_prepared.front());
        m_prepared.pop_front();
        return body;
    }

    /// Creates the next requests while the nodes work on the current ones.
    void prepare()
    {
        m_preparing = false;
        constexpr std::uint32_t maximum = 256;
        const auto requested = std::min(m_plan.clients, maximum);
        while (m_prepared.size() < requested && !m_stopping) {
            m_prepared.push_back(m_plan.workload->body(m_asked + m_prepared.size()));
        }
    }

    void ended(LoadOperation& operation)
    {
        operation.ended = steadyNow();
        if (m_stopping && m_asked == m_plan.operations) {
            m_stoppedAt =
                operation.ended; // A load of so many operations lasts until all have ended.
        }
        endWait(operation.number, requestOf(operation));
        --m_clients[operation.client].open;
        if (onEnded) {
            onEnded(operation);
        }
        if (operation.begun >= m_measured) {
            count(operation);
        }
        if (!m_stopping && !isOpen()) {
            scheduleNext(operation.client);
        }
        finishIfOver();
    }

    [[nodiscard]] analysis::requests::Request requestOf(const LoadOperation& operation) const
    {
        const auto& answered = operation.answered;
        analysis::requests::Request request{.submittedAt = operation.begun,
                                            .triedAt = answered.triedAt,
                                            .ended = operation.ended,
                                            .answer = answered.answer};
        const auto failure = request.isDone() && answered.body
            ? analysis::requests::failureOf(m_about, *answered.body)
            : std::nullopt;
        request.setOutcome(failure);
        return request;
    }

    void endWait(std::uint64_t number, const analysis::requests::Request& request)
    {
        m_availability.observeWaiting(request.ended, *m_intendedStarts.front());
        m_availability.observeEnd(request);
        m_intendedStarts[m_intendedStarts.size() - 1 - (m_asked - number)].reset();
        while (!m_intendedStarts.empty() && !m_intendedStarts.front()) {
            m_intendedStarts.pop_front();
        }
    }

    /// Returns the total length of the outages within the measured interval. Call this only when no
    /// operation is pending.
    [[nodiscard]] Duration unavailable() const
    {
        auto outages = m_availability.ended();
        if (const auto last = m_availability.current(m_stoppedAt, m_stoppedAt)) {
            outages.push_back(*last);
        }
        Duration sum{};
        for (const auto& outage : outages) {
            sum += std::max(std::min(outage.to, m_stoppedAt) - std::max(outage.from, m_measured),
                            Duration::zero());
        }
        return sum;
    }

    void count(const LoadOperation& operation)
    {
        const auto& answered = operation.answered;
        if (answered.answer == node::Answer::Done) {
            if (const auto failure = answered.body
                    ? reportedFailure(m_about, *operation.body, *answered.body)
                    : std::nullopt) {
                ++m_result.failed;
                ++m_result.failures[*failure];
            }
            auto& kind = m_result.kinds[operation.body->tag()];
            const auto took = operation.ended - operation.begun;
            ++kind.done;
            kind.latency.record(took);
            m_result.latency.record(took);
            ++m_result.done;
            m_result.longestGap = std::max(m_result.longestGap, operation.ended - m_lastDone);
            m_lastDone = operation.ended;
        } else if (answered.answer == node::Answer::Unknown) {
            ++m_result.unknown;
        } else {
            ++m_result.refused;
            if (const auto* why = node::payloadIf<node::Refusal>(answered.body.get());
                why != nullptr && m_result.firstRefusal.empty()) {
                m_result.firstRefusal = why->reason;
            }
        }
        m_result.elapsed = (m_stopping ? m_stoppedAt : operation.ended) - m_measured;
        m_result.timedOutAttempts = m_cluster->timedOutAttempts() - m_timedOutBefore;
    }

    void finishIfOver()
    {
        if (m_stopping && m_intendedStarts.empty() && !m_abandoned) {
            m_result.unavailable = unavailable();
            // Operations that complete after the stop are counted, so their time must count too.
            m_result.elapsed = std::max(m_stoppedAt, m_lastDone) - m_measured;
            // Also count an outage that lasts until the end of the load, and so is not ended by a
            // response.
            m_result.longestGap = std::max(m_result.longestGap, m_stoppedAt - m_lastDone);
            if (const auto onOver = std::exchange(m_onOver, nullptr)) {
                onOver(m_result);
            }
        }
    }

    ClusterClient* m_cluster;
    LoadPlan m_plan;
    Dice m_dice;
    boost::asio::steady_timer m_pace;
    boost::asio::steady_timer m_end;
    std::shared_ptr<DeferredTasks> m_endOfTurn = DeferredTasks::forExecutor(m_pace.get_executor());
    std::function<void(const LoadResult&)> m_onOver;
    std::vector<ClientState> m_clients;
    /// The clients that are pausing between two operations, ordered by the end of the pause.
    std::set<std::pair<Instant, std::uint32_t>> m_resting;
    LoadResult m_result;
    Instant m_begun{};
    Instant m_measured{};
    Instant m_lastDone{};
    Instant m_stoppedAt{};
    Instant m_next{}; ///< the next arrival time of an open loop
    std::deque<node::PayloadPtr> m_prepared; ///< the request bodies from number m_asked on
    bool m_preparing = false;
    std::uint64_t m_asked = 0;
    /// The intended start time of each operation, from the oldest pending operation to the newest
    /// one. An entry is nullopt once its operation has ended.
    std::deque<std::optional<Instant>> m_intendedStarts;
    analysis::requests::OutageDetector m_availability{{.seesStart = false}, {}};
    trace::RunInfo m_about; ///< only `card` is filled in
    std::uint64_t m_timedOutBefore = 0;
    std::uint32_t m_turn = 0;
    bool m_stopping = false;
    bool m_abandoned = false;
};

Result<std::unique_ptr<LoadGenerator>> LoadGenerator::prepare(boost::asio::any_io_executor executor,
                                                              ClusterClient& cluster,
                                                              const LoadPlan& plan)
{
    check(plan.workload != nullptr, "a load of something");
    if (const auto fits = mismatch(plan); !fits) {
        return fits.error();
    }
    return std::unique_ptr<LoadGenerator>(
        new LoadGenerator(std::make_shared<Impl>(std::move(executor), cluster, plan)));
}

LoadGenerator::LoadGenerator(std::shared_ptr<Impl> inside)
    : m_impl(std::move(inside))
{
}

LoadGenerator::~LoadGenerator()
{
    m_impl->abandon();
}

void LoadGenerator::start(std::function<void(const LoadResult&)> onOver)
{
    m_impl->onBegun = onBegun;
    m_impl->onEnded = onEnded;
    m_impl->start(std::move(onOver));
}

void LoadGenerator::stop()
{
    m_impl->stop();
}

const LoadResult& LoadGenerator::result() const
{
    return m_impl->result();
}

} // namespace lightcone::real::cluster
