#include "engine/real/cluster/admin/control_client.h"

#include <utility>

namespace lightcone::real::cluster {

Hello explorersHello(std::string software, std::string cluster, std::string token)
{
    Hello hello;
    hello.purpose = Purpose::Control;
    hello.software = std::move(software);
    hello.cluster = std::move(cluster);
    hello.token = std::move(token);
    return hello;
}

class ControlClient::Impl final : public FrameReceiver, public std::enable_shared_from_this<Impl>
{
public:
    Impl(const boost::asio::any_io_executor& executor, Plan plan, NodeObserver& watcher)
        : m_executor(executor)
        , m_plan(std::move(plan))
        , m_observer(&watcher)
        , m_redial(m_plan.redial)
        , m_dice(m_plan.seed)
        , m_timer(executor)
    {
    }

    void dial()
    {
        Dial::Plan plan{m_plan.address, m_plan.tls, m_plan.nodeName, m_plan.hello,
                        m_plan.transport};
        m_dialing = Dial::start(
            m_executor, std::move(plan),
            [weak = weak_from_this()](const ConnectionPtr& connection,
                                      const Welcome& welcome) -> ReceiverPtr {
                const auto self = weak.lock();
                return self && self->opened(connection, welcome) ? self : nullptr;
            },
            [weak = weak_from_this()](const std::string& why, std::optional<Rejection> rejected) {
                if (const auto self = weak.lock(); self && self->m_observer != nullptr) {
                    self->m_observer->onFailed(why, self->m_dialing->wasRefused(),
                                               rejected.has_value());
                    self->scheduleReconnect(rejected.has_value());
                }
            });
    }

    void stop()
    {
        m_observer = nullptr;
        m_timer.cancel();
        m_dialing.reset();
        if (const auto connection = std::exchange(m_connection, nullptr)) {
            connection->close("the explorer goes");
        }
    }

    void connectNow()
    {
        if (!m_connection && m_timer.cancel() > 0) {
            m_redial.reset();
            dial();
        }
    }

    void reconnect(const std::string& why)
    {
        if (m_connection) {
            m_connection->close(why);
        }
    }

    bool send(const ExplorerMessage& requested)
    {
        return m_connection && m_connection->send(FrameKind::Control, toBody(requested));
    }

    [[nodiscard]] bool isOpen() const { return m_connection != nullptr; }
    [[nodiscard]] Duration roundTrip() const
    {
        return m_connection ? m_connection->roundTrip() : Duration();
    }

    Result<void> onFrame(FrameKind kind, BytesView body) override
    {
        if (m_observer == nullptr) {
            return {};
        }
        if (kind != FrameKind::Control) {
            return fail("expected Control frames on a control port");
        }
        auto word = readNodeMessage(body);
        if (!word) {
            return word.error();
        }
        // The connection may be used once the node's first frame, Terms, has arrived.
        if (m_first) {
            if (!send(*std::exchange(m_first, std::nullopt))) {
                return fail("the explorer's first message does not fit into the queue");
            }
        }
        return m_observer->onNodeMessage(*word);
    }

    void onClosed(const std::string& why) override
    {
        m_connection.reset();
        m_first.reset();
        if (m_observer != nullptr) {
            m_observer->onClosed(why);
            scheduleReconnect(false);
        }
    }

private:
    bool opened(const ConnectionPtr& connection, const Welcome& welcome)
    {
        if (m_observer == nullptr) {
            return false;
        }
        m_redial.reset();
        auto first = m_observer->onOpened(welcome);
        if (!first) {
            m_observer->onFailed(first.error().message, false, true);
            scheduleReconnect(true);
            return false;
        }
        m_connection = connection;
        m_first = std::move(*first);
        return true;
    }

    void scheduleReconnect(bool wasRejected)
    {
        if (m_observer == nullptr) {
            return;
        }
        m_timer.expires_after(m_redial.nextDelay(m_dice, wasRejected));
        m_timer.async_wait([weak = weak_from_this()](const boost::system::error_code& error) {
            const auto self = weak.lock();
            if (!error && self && self->m_observer != nullptr) {
                self->dial();
            }
        });
    }

    boost::asio::any_io_executor m_executor;
    Plan m_plan;
    NodeObserver* m_observer; ///< nullptr after stop()
    RedialBackoff m_redial;
    Dice m_dice;
    boost::asio::steady_timer m_timer;
    std::unique_ptr<Dial> m_dialing;
    ConnectionPtr m_connection;
    std::optional<ExplorerMessage> m_first;
};

ControlClient::ControlClient(const boost::asio::any_io_executor& executor, Plan plan,
                             NodeObserver& watcher)
    : m_impl(std::make_shared<Impl>(executor, std::move(plan), watcher))
{
}

ControlClient::~ControlClient()
{
    m_impl->stop();
}

void ControlClient::start()
{
    m_impl->dial();
}

void ControlClient::stop()
{
    m_impl->stop();
}

void ControlClient::connectNow()
{
    m_impl->connectNow();
}

void ControlClient::reconnect(const std::string& why)
{
    m_impl->reconnect(why);
}

bool ControlClient::send(const ExplorerMessage& requested)
{
    return m_impl->send(requested);
}

bool ControlClient::isOpen() const
{
    return m_impl->isOpen();
}

Duration ControlClient::roundTrip() const
{
    return m_impl->roundTrip();
}

} // namespace lightcone::real::cluster
