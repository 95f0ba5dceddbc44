#include "engine/real/systems/postgres/failover.h"

#include "engine/real/systems/postgres/state.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

using Lines = std::vector<std::string>;

class FailoverProcedure final : public FaultProcedure
{
public:
    explicit FailoverProcedure(const ClusterLayout& layout)
        : m_layout(layout)
    {
    }

    std::optional<Lines> next(std::span<const Member> members) override
    {
        constexpr int maxRounds = 600;
        m_states.clear();
        for (const auto& member : members) {
            m_states.push_back(member.state.exists()
                                   ? std::optional(describe::fromValue<State>(member.state).value())
                                   : std::nullopt);
        }
        const bool isLate = ++m_rounds > maxRounds;
        switch (m_stage) {
        case Stage::Finding:
            return isLate ? std::nullopt : std::optional(crashPrimary());
        case Stage::Choosing:
            return isLate ? restartOld() : promoteBest();
        case Stage::Promoting:
            return isLate || (m_states[m_new] && m_states[m_new]->role == Role::Primary)
                ? restartOld()
                : Lines();
        case Stage::Rejoining:
            break;
        }
        const auto& old = m_states[m_old];
        return isLate || (old && old->link != Link::Down) ? std::nullopt : std::optional(Lines());
    }

private:
    enum class Stage : std::uint8_t { Finding, Choosing, Promoting, Rejoining };

    [[nodiscard]] const std::string& nameAt(std::size_t place) const
    {
        return m_layout.sites[place].member.name;
    }

    Lines enter(Stage stage, Lines lines)
    {
        m_stage = stage;
        m_rounds = 0;
        return lines;
    }

    /// Crashes the primary, but only once all members report the same timeline and exactly one is
    /// primary. Otherwise the standbys' WAL positions could not be compared afterwards.
    Lines crashPrimary()
    {
        std::size_t primaries = 0;
        for (std::size_t i = 0; i < m_states.size(); ++i) {
            if (!m_states[i] || m_states[i]->epoch != m_states.front()->epoch) {
                return {};
            }
            if (m_states[i]->role == Role::Primary) {
                ++primaries;
                m_old = i;
            }
        }
        return primaries == 1 ? enter(Stage::Choosing, {"crash " + nameAt(m_old)}) : Lines();
    }

    /// Promotes the most advanced standby, once no more WAL can arrive and all WAL is replayed. The
    /// other standbys are told to follow it before the promotion. Afterwards the client that has to
    /// tell them could be blocked in a commit that waits for those same standbys.
    Lines promoteBest()
    {
        constexpr int calmRounds = 4;
        std::vector<std::pair<std::uint64_t, std::uint64_t>> positions(m_states.size());
        for (std::size_t i = 0; i < m_states.size(); ++i) {
            if (i != m_old && (!m_states[i] || m_states[i]->link != Link::Down)) {
                m_positions.clear();
                return {};
            }
            positions[i] =
                i != m_old ? std::pair(m_states[i]->received, m_states[i]->offset) : positions[i];
        }
        m_calm = std::exchange(m_positions, positions) == positions ? m_calm + 1 : 0;
        if (m_calm < calmRounds) {
            return {};
        }
        m_new = static_cast<std::size_t>(std::ranges::max_element(positions) - positions.begin());
        Lines lines;
        for (std::size_t i = 0; i < m_states.size(); ++i) {
            if (i != m_old && i != m_new) {
                lines.push_back(fmt::format("request follow {} to {}", nameAt(m_new), nameAt(i)));
            }
        }
        lines.push_back("request promote to " + nameAt(m_new));
        return enter(Stage::Promoting, std::move(lines));
    }

    Lines restartOld() { return enter(Stage::Rejoining, {"restart " + nameAt(m_old)}); }

    const ClusterLayout& m_layout;
    Stage m_stage = Stage::Finding;
    int m_rounds = 0; ///< the rounds of polls in this stage
    std::vector<std::optional<State>> m_states;
    /// Each standby's received and replayed WAL position.
    std::vector<std::pair<std::uint64_t, std::uint64_t>> m_positions;
    int m_calm = 0; ///< consecutive rounds in which m_positions has not changed
    std::size_t m_old = 0;
    std::size_t m_new = 0;
};

} // namespace

std::unique_ptr<FaultProcedure> failoverProcedure(const ClusterLayout& layout)
{
    return std::make_unique<FailoverProcedure>(layout);
}

} // namespace lightcone::real::systems::postgres
