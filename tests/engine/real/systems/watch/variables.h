#pragma once

#include "engine/real/systems/watch/watch.h"

#include <algorithm>
#include <cstdlib>
#include <sstream>
#include <unistd.h>

namespace lightcone::real::systems {

/// Changes the environment of the test's own process for the lifetime of this object, and hides
/// libpq's variables.
class Variables
{
public:
    /// "NAME=value NAME=value"
    explicit Variables(const std::string& settings)
    {
        for (auto* const* each = environ; *each != nullptr; ++each) {
            m_before.emplace_back(*each);
        }
        for (const auto& each : m_before) {
            if (each.starts_with("PG")) {
                ::unsetenv(each.substr(0, each.find('=')).c_str());
            }
        }
        std::istringstream words(settings);
        for (std::string word; words >> word;) {
            set(word);
        }
    }
    Variables(const Variables&) = delete;
    Variables& operator=(const Variables&) = delete;
    ~Variables()
    {
        ::clearenv();
        std::ranges::for_each(m_before, set);
    }

    /// Returns the plan that the window and the command line derive from the environment.
    static WatchPlan planFor(const std::string& system)
    {
        const auto all = watchableSystems([](const std::string& name) {
            const auto* value = std::getenv(name.c_str());
            return std::string(value != nullptr ? value : "");
        });
        return std::ranges::find(all, system, &WatchableSystem::id)->fromEnvironment;
    }

private:
    static void set(const std::string& setting)
    {
        const auto sign = setting.find('=');
        ::setenv(setting.substr(0, sign).c_str(), setting.substr(sign + 1).c_str(), 1);
    }

    std::vector<std::string> m_before;
};

} // namespace lightcone::real::systems
