#pragma once

namespace lightcone::window {

/// Enlarges all windows, so that pictures and distances grow with their text.
class UiScaler
{
public:
    UiScaler() = default;
    ~UiScaler() { setFactor(1); }
    UiScaler(const UiScaler&) = delete;
    UiScaler& operator=(const UiScaler&) = delete;

    static constexpr double step = 0.125;

    [[nodiscard]] double factor() const { return m_factor; }

    /// The nearest step from 1 upwards that leaves the window enough room on the screen.
    [[nodiscard]] double nearestFactor(double requested) const;

    /// Windows that exist must be replaced afterwards.
    void setFactor(double factor);

private:
    double m_factor = 1;
};

} // namespace lightcone::window
