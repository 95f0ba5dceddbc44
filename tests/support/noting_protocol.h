#pragma once

#include "engine/node/hosted.h"

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::test {

/// A protocol that records violated invariants instead of stopping the run, so that tests can
/// compare the invariants with the clients' view of the whole run.
template <class P>
class NotingProtocol final : public node::Hosted<P>
{
public:
    [[nodiscard]] std::vector<std::unique_ptr<node::Invariant>>
    invariants(const node::SetupPtr& setup) const override
    {
        std::vector<std::unique_ptr<node::Invariant>> noted;
        for (auto& each : node::Hosted<P>::invariants(setup)) {
            noted.push_back(std::make_unique<Noted>(std::move(each), m_broken));
        }
        return noted;
    }

    /// The names of the invariants that were violated since the last call.
    [[nodiscard]] std::set<std::string> takeBroken() const { return std::exchange(*m_broken, {}); }

private:
    using Names = std::shared_ptr<std::set<std::string>>;

    class Noted final : public node::Invariant
    {
    public:
        Noted(std::unique_ptr<node::Invariant> checker, Names broken)
            : m_checker(std::move(checker))
            , m_broken(std::move(broken))
        {
        }
        [[nodiscard]] const node::InvariantCard& card() const override { return m_checker->card(); }
        [[nodiscard]] std::unique_ptr<node::Invariant> clone() const override
        {
            return std::make_unique<Noted>(m_checker->clone(), m_broken);
        }
        [[nodiscard]] std::optional<std::string> observe(const node::Observation& seen) override
        {
            if (const auto how = m_checker->observe(seen)) {
                m_broken->insert(card().name);
            }
            return std::nullopt;
        }

    private:
        std::unique_ptr<node::Invariant> m_checker;
        Names m_broken;
    };

    Names m_broken = std::make_shared<std::set<std::string>>();
};

} // namespace lightcone::test
