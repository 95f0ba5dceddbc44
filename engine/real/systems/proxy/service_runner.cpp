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

    void ask(const node::Payload& request, Duration timeout, Done done) override
    {
        m_open = std::make_shared<Done>(std::move(done));
        if (!m_runner.m_service) {
            giveUp({}, node::Answer::Refused, "is down");
            return;
        }
        giveUp(timeout, node::Answer::Unknown, "has not answered within " + toText(timeout));
        auto reply = [this, open = std::weak_ptr(m_open)](node::Answer how, node::PayloadPtr what) {
            if (!open.expired()) {
                end(how, std::move(what));
            }
        };
        m_runner.after({},
                       [&runner = m_runner, &request, id = m_request, reply = std::move(reply)] {
                           runner.m_request = id;
                           runner.m_service->ask(request, reply);
                       });
    }

    void identify(RequestId request) override { m_request = request; }

    void serviceHasCrashed()
    {
        if (m_open) {
            m_open = std::make_shared<Done>(std::move(*m_open)); // the service cannot answer now
            giveUp({}, node::Answer::Unknown, "has crashed");
        }
    }

private:
    void giveUp(Duration after, node::Answer answer, std::string why)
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
    Alarm m_alarm;
    RequestId m_request{};
    std::shared_ptr<Done> m_open;
};

ServiceRunner::ServiceRunner(const Dependencies& around, NodeId id)
    : m_around(around)
    , m_id(id)
{
}

ServiceRunner::~ServiceRunner()
{
    crash();
}

Result<void> ServiceRunner::start()
{
    auto service = m_around.system.service(*this);
    if (!service) {
        m_steps.clear();
        return service.error();
    }
    m_service = std::move(*service);
    changed();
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
    const bool runs = m_service && m_around.recorder.lifeOf(m_id) == trace::Life::Up;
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
    return m_around.proxies.portBetween(m_id, other);
}

void ServiceRunner::after(Duration delay, std::function<void()> step)
{
    constexpr Duration longest = std::chrono::hours(24 * 365);
    m_steps.emplace(loop().now() + std::min(delay, longest), std::move(step));
}

void ServiceRunner::changed()
{
    if (m_service && m_around.recorder.lifeOf(m_id) == trace::Life::Up) {
        m_around.recorder.polled(m_id, m_service->state(), loop().now());
    }
}

void ServiceRunner::wrote(node::PayloadPtr record, node::Sync sync)
{
    m_around.recorder.wrote(m_id, std::move(record), sync);
}

void ServiceRunner::missed(RequestId request, NodeId peer)
{
    m_around.recorder.add({.node = m_id,
                           .peer = peer,
                           .kind = trace::Kind::Note,
                           .request = request,
                           .payload = node::makePayload(node::Text{
                               "gets no answer from " + layout().of(peer).member.name})});
}

void ServiceRunner::log(std::string_view line)
{
    m_around.output.add(m_id, loop().now(), line);
}

} // namespace lightcone::real::systems
