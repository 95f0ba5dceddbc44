#include "engine/real/systems/proxy/service_runner.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::systems {

class ServiceRunner::Caller final : public Client
{
public:
    explicit Caller(ServiceRunner& runner)
        : m_runner(runner)
        , m_alarm(runner.loop())
    {
        m_runner.m_callers.insert(this);
    }
    ~Caller() override { m_runner.m_callers.erase(this); }

    void sendRequest(const node::Payload& request, Duration timeout, Done done) override
    {
        m_open = std::make_shared<Done>(std::move(done));
        if (!m_runner.m_service) {
            abandonRequest({}, node::Answer::Refused, "is down");
            return;
        }
        abandonRequest(timeout, node::Answer::Unknown,
                       "has not answered within " + toText(timeout));
        auto reply = [this, open = std::weak_ptr(m_open)](node::Answer how, node::PayloadPtr what) {
            if (!open.expired()) {
                end(how, std::move(what));
            }
        };
        m_runner.scheduleStep(
            {}, [&runner = m_runner, &request, id = m_request, reply = std::move(reply)] {
                runner.m_request = id;
                runner.m_service->handleRequest(request, reply);
            });
    }

    void setNextRequestId(RequestId request) override { m_request = request; }

    void serviceHasCrashed()
    {
        if (m_open) {
            // Move the callback to a new pointer, so that a late reply of the service cannot reach
            // it.
            m_open = std::make_shared<Done>(std::move(*m_open));
            abandonRequest({}, node::Answer::Unknown, "has crashed");
        }
    }

private:
    void abandonRequest(Duration after, node::Answer answer, std::string why)
    {
        m_alarm.set(after, [this, answer, why = std::move(why)] {
            end(answer, node::makePayload(node::Refusal{m_runner.site().member.name + " " + why}));
        });
    }

    void end(node::Answer answer, node::PayloadPtr reply)
    {
        m_alarm.cancel();
        const auto done = std::move(*std::exchange(m_open, {}));
        done(answer, std::move(reply));
    }

    ServiceRunner& m_runner;
    OneShotTimer m_alarm;
    RequestId m_request{};
    std::shared_ptr<Done> m_open;
};

ServiceRunner::ServiceRunner(const Dependencies& around, NodeId id)
    : m_dependencies(around)
    , m_id(id)
{
}

ServiceRunner::~ServiceRunner()
{
    crash();
}

Result<void> ServiceRunner::start()
{
    auto service = m_dependencies.system.service(*this);
    if (!service) {
        m_steps.clear();
        return service.error();
    }
    m_service = std::move(*service);
    recordState();
    return {};
}

void ServiceRunner::crash()
{
    for (auto* caller : m_callers) {
        caller->serviceHasCrashed();
    }
    m_steps.clear();
    m_service.reset();
    m_steps.clear();
}

Instant ServiceRunner::due() const
{
    const bool runs = m_service && m_dependencies.recorder.lifeOf(m_id) == trace::Life::Up;
    return runs && !m_steps.empty() ? m_steps.begin()->first : Instant::max();
}

bool ServiceRunner::step()
{
    if (due() > loop().now()) {
        return false;
    }
    m_steps.extract(m_steps.begin()).mapped()();
    return true;
}

std::unique_ptr<Client> ServiceRunner::client()
{
    return std::make_unique<Caller>(*this);
}

std::uint16_t ServiceRunner::portTo(NodeId other)
{
    return m_dependencies.proxies.portBetween(m_id, other);
}

void ServiceRunner::scheduleStep(Duration delay, std::function<void()> step)
{
    constexpr Duration longest = std::chrono::hours(24 * 365);
    m_steps.emplace(loop().now() + std::min(delay, longest), std::move(step));
}

void ServiceRunner::recordState()
{
    if (m_service && m_dependencies.recorder.lifeOf(m_id) == trace::Life::Up) {
        m_dependencies.recorder.onPoll(m_id, m_service->state(), loop().now());
    }
}

void ServiceRunner::recordWrite(node::PayloadPtr record, node::Sync sync)
{
    m_dependencies.recorder.recordWrite(m_id, std::move(record), sync);
}

void ServiceRunner::recordNoResponse(RequestId request, NodeId peer)
{
    m_dependencies.recorder.add({.node = m_id,
                                 .peer = peer,
                                 .kind = trace::Kind::Note,
                                 .request = request,
                                 .payload = node::makePayload(node::Text{
                                     "gets no answer from " + layout().siteOf(peer).member.name})});
}

void ServiceRunner::log(std::string_view line)
{
    m_dependencies.output.add(m_id, loop().now(), line);
}

} // namespace lightcone::real::systems
