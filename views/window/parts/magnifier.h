#pragma once

namespace lightcone::window {

/// Enlarges all windows, so that pictures and distances grow with their text.
class Magnifier
{
public:
    Magnifier() = default;
    ~Magnifier() { set(1); }
    Magnifier(const Magnifier&) = delete;
    Magnifier& operator=(const Magnifier&) = delete;

    static constexpr double step = 0.125;

    [[nodiscard]] double factor() const { return m_factor; }

    /// The nearest step from 1 upwards that leaves the window enough room on the screen.
    [[nodiscard]] double nearest(double requested) const;

    /// Windows that exist must be replaced afterwards.
    void set(double factor);

private:
    double m_factor = 1;
};

} // namespace lightcone::window
