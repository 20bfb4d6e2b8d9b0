# Makes the distribution's api/admin.proto, which programs compile by itself. Drops the deprecated call that needs an import.
/^ *\/\/ BEGIN/,/^ *\/\/ END/d
