#pragma once

class QScreen;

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

    /// Returns the factor nearest to `requested` that is a multiple of `step`, is at least 1, and
    /// leaves the window enough space on the screen.
    [[nodiscard]] double nearestFactor(double requested, const QScreen& screen) const;

    /// Returns the largest factor that leaves the screen enough space for a presentation.
    [[nodiscard]] double presentationFactor(const QScreen& screen) const;

    /// Existing windows must be recreated afterwards.
    void setFactor(double factor);

private:
    double m_factor = 1;
};

} // namespace lightcone::window
