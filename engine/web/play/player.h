#pragma once

#include "engine/core/error.h"
#include "engine/core/time.h"

#include <memory>
#include <string>
#include <string_view>

namespace lightcone::web {

/// The logic of a playable page, independent of a browser. The page's script forwards inputs and
/// paints the frames. README.md in this folder has both formats.
class Player
{
public:
    /// `opening` is the JSON configuration that the page contains; see playerConfigOf().
    static Result<Player> open(std::string_view opening);

    Player(Player&&) noexcept;
    Player& operator=(Player&&) noexcept;
    ~Player();

    /// Handles an input. Any text is safe to pass. If the input fails, the next frame says why.
    void handleInput(std::string_view input);

    /// Lets wall-clock time pass. Returns what has changed since the last frame, as JSON.
    std::string frame(Duration passed);

private:
    class Page;
    explicit Player(std::unique_ptr<Page>);

    std::unique_ptr<Page> m_page;
};

} // namespace lightcone::web
